# An invented cluster.
scope: shop
name: db1
restapi:
  listen: 0.0.0.0:8008
etcd3:
  hosts: etcd1:2379,etcd2:2379,etcd3:2379
bootstrap:
  dcs:
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    postgresql:
      use_pg_rewind: true
postgresql:
  authentication:
    superuser:
      username: postgres
      password: not-for-output
