vault secrets enable -path=@mount@ database

vault write @mount@/config/@name@ - <<'END'
{
  "plugin_name": "postgresql-database-plugin",
  "allowed_roles": "@name@",
  "connection_url": "postgresql://{{username}}:{{password}}@@address@/@database@@options@",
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
    "CREATE ROLE \"{{name}}\" LOGIN PASSWORD '{{password}}' VALID UNTIL '{{expiration}}' IN ROLE @name@_owner",
    "ALTER ROLE \"{{name}}\" SET role @name@_owner",
    "GRANT \"{{name}}\" TO @name@_vault"
  ],
  "revocation_statements": [
    "DO $$ BEGIN IF EXISTS (SELECT FROM pg_roles WHERE rolname = '{{name}}') THEN REASSIGN OWNED BY \"{{name}}\" TO @name@_owner; DROP OWNED BY \"{{name}}\"; END IF; END $$",
    "DROP ROLE IF EXISTS \"{{name}}\""
  ]
}
END
