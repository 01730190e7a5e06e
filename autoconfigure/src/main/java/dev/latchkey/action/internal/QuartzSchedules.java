package dev.latchkey.action.internal;

import java.util.List;
import java.util.Map;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Keeps an action from changing the schedules in a Quartz job store that the instances share.
 *
 * <p>Spring stores the declared triggers when it creates a scheduler, even if the scheduler never
 * starts. The instances would then repeat finished jobs and resume paused triggers.
 */
final class QuartzSchedules implements BeanPostProcessor {

  private static final String ACCESSOR = "org.springframework.scheduling.quartz.SchedulerAccessor";

  private final Class<?> accessor;

  private QuartzSchedules(Class<?> accessor) {
    this.accessor = accessor;
  }

  static void protect(ConfigurableApplicationContext context) {
    ClassLoader loader = context.getClassLoader();
    if (ClassUtils.isPresent("org.quartz.Scheduler", loader)
        && ClassUtils.isPresent(ACCESSOR, loader)) {
      context
          .getBeanFactory()
          .addBeanPostProcessor(new QuartzSchedules(ClassUtils.resolveClassName(ACCESSOR, loader)));
    }
  }

  /**
   * Still adds missing {@code jobDetails}: beans may refer to them, and no job runs without a
   * trigger.
   */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (accessor.isInstance(bean)) {
      BeanWrapperImpl scheduler = new BeanWrapperImpl(bean);
      scheduler.setPropertyValue("overwriteExistingJobs", false);
      scheduler.setPropertyValue("triggers", List.of());
      scheduler.setPropertyValue("calendars", Map.of()); // storing a calendar updates its triggers
      scheduler.setPropertyValue("jobSchedulingDataLocations", null);
    }
    return bean;
  }
}
