package dev.latchkey.store.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.store.internal.disk.ProcessKind.TrainingSigns;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrainingSignsTests {

  @ParameterizedTest
  @CsvSource({
    "onRefresh, -XX:AOTCacheOutput=app.aot, true",
    "ONREFRESH, -Xmx1g -XX:AOTMode=record -XX:AOTConfiguration=app.conf, true",
    "onRefresh, -XX:ArchiveClassesAtExit=app.jsa, true",
    ", -XX:AOTCacheOutput=app.aot, false",
    "'onRefresh ', -XX:AOTCacheOutput=app.aot, false",
    "true, -XX:ArchiveClassesAtExit=app.jsa, false",
    "onRefresh, -Xmx1g, false",
    "onRefresh, -XX:AOTMode=on -XX:AOTCache=app.aot, false",
    "onRefresh, -XX:+AutoCreateSharedArchive -XX:SharedArchiveFile=app.jsa, false",
    "onRefresh, -Dbuild.options=-XX:AOTCacheOutput=app.aot, false",
    "onRefresh, -XX:AOTMode=record -XX:AOTMode=off, false",
    "onRefresh, -XX:ArchiveClassesAtExit=app.jsa -XX:ArchiveClassesAtExit=, false"
  })
  void requiresBothSigns(String exit, String options, boolean isTraining) {
    TrainingSigns signs = new TrainingSigns(exit, () -> List.of(options.split(" ")));

    assertThat(signs.areBothPresent()).isEqualTo(isTraining);
  }
}
