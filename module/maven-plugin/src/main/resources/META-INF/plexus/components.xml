<?xml version="1.0" encoding="UTF-8"?>
<!-- Before 3.9.6, Maven overlooks @Named on a class of Java 17. -->
<component-set>
  <components>
    <component>
      <role>org.apache.maven.AbstractMavenLifecycleParticipant</role>
      <role-hint>latchkeyw</role-hint>
      <implementation>dev.latchkey.maven.LauncherClassPath</implementation>
    </component>
  </components>
</component-set>
