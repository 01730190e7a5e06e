package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.Trigger;
import org.quartz.Trigger.TriggerState;
import org.quartz.TriggerBuilder;
import org.quartz.impl.calendar.WeeklyCalendar;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.quartz.SchedulerAccessorBean;
import org.springframework.scheduling.quartz.SchedulerFactoryBean;

final class QuartzSchedulesTests {

  private final JobDetail job =
      JobBuilder.newJob(Job.class).withIdentity("invoices").storeDurably().build();
  private final Trigger trigger = TriggerBuilder.newTrigger().forJob(job).build();
  private final SchedulerFactoryBean instance = new SchedulerFactoryBean();
  private final SchedulerAccessorBean declared = new SchedulerAccessorBean();

  private Scheduler shared;

  @BeforeEach
  void createScheduler() throws Exception {
    instance.setJobDetails(job);
    instance.afterPropertiesSet();
    shared = instance.getScheduler();
    declared.setScheduler(shared);
  }

  @AfterEach
  void destroyScheduler() throws SchedulerException {
    instance.destroy();
  }

  @Test
  void doesNotStoreAFinishedTriggerAgain() throws SchedulerException {
    declared.setTriggers(trigger);

    performStatus();

    assertThat(shared.checkExists(trigger.getKey())).isFalse();
  }

  @Test
  void keepsWhatIsStoredWhenTheApplicationWouldOverwriteIt() throws SchedulerException {
    shared.addJob(job.getJobBuilder().withDescription("edited").build(), /* replace= */ true);
    shared.scheduleJob(trigger);
    shared.pauseTrigger(trigger.getKey());
    declared.setOverwriteExistingJobs(true);
    declared.setJobDetails(job);
    declared.setTriggers(trigger);
    declared.setCalendars(Map.of("workdays", new WeeklyCalendar()));

    performStatus();

    assertThat(shared.getTriggerState(trigger.getKey())).isEqualTo(TriggerState.PAUSED);
    assertThat(shared.getJobDetail(job.getKey()).getDescription()).isEqualTo("edited");
    assertThat(shared.getCalendarNames()).isEmpty();
  }

  @Test
  void addsAMissingJob() throws SchedulerException {
    shared.clear();
    declared.setJobDetails(job);

    performStatus();

    assertThat(shared.checkExists(job.getKey())).isTrue();
  }

  @Test
  void ignoresFilesWithSchedulingData(@TempDir Path directory)
      throws IOException, SchedulerException {
    Path file =
        Files.writeString(
            directory.resolve("jobs.xml"),
            """
            <job-scheduling-data xmlns="http://www.quartz-scheduler.org/xml/JobSchedulingData">
              <pre-processing-commands>
                <delete-jobs-in-group>*</delete-jobs-in-group>
              </pre-processing-commands>
            </job-scheduling-data>
            """);
    declared.setJobSchedulingDataLocation(file.toUri().toString());

    performStatus();

    assertThat(shared.checkExists(job.getKey())).isTrue();
  }

  private void performStatus() {
    Shop shop = new Shop();
    shop.deploy();
    SpringApplicationBuilder application =
        shop.application()
            .initializers(
                (GenericApplicationContext it) ->
                    it.registerBean(SchedulerAccessorBean.class, () -> declared));

    assertThat(Shop.run(application, "shop.jar", "--latchkey.action=status").code()).isZero();
  }
}
