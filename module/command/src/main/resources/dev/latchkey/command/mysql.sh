vault secrets enable -path=@mount@ database

vault write @mount@/config/@name@ - <<'END'
{
  "plugin_name": "mysql-database-plugin",
  "allowed_roles": "@name@",
  "connection_url": "{{username}}:{{password}}@tcp(@address@)/",
  "username": "@name@_vault",
  "password": "CHANGE-ME"
}
END

vault write -f @mount@/rotate-root/@name@

vault write @mount@/roles/@name@ - <<'END'
{
  "db_name": "@name@",
  "default_ttl": "1h",
  "max_ttl": "24h",
  "creation_statements": [
    "CREATE USER '{{name}}'@'%' IDENTIFIED BY '{{password}}'",
    "GRANT ALL PRIVILEGES ON `@database@`.* TO '{{name}}'@'%'"
  ],
  "revocation_statements": [
    "DROP USER IF EXISTS '{{name}}'@'%'"
  ]
}
END
