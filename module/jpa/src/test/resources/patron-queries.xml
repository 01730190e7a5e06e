<?xml version="1.0" encoding="UTF-8"?>
<entity-mappings xmlns="https://jakarta.ee/xml/ns/persistence/orm" version="3.2">
  <named-native-query name="Patron.erase">
    <query>delete from patron where email = :email</query>
  </named-native-query>
</entity-mappings>
