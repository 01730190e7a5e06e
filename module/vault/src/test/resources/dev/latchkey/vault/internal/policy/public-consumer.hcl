path "cubbyhole/latchkey" { capabilities = ["create", "update"] }
path "secret/detailed-metadata/latchkey/shop" { capabilities = ["list"] } # OpenBao only
path "secret/data/latchkey/shop/.changes" { capabilities = ["read"] } # HashiCorp Vault only
path "secret/data/latchkey/shop/receipts.public" { capabilities = ["read"] }
