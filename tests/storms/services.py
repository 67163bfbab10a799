"""Families of services with their users."""

import random

from system import LAST, SERVED, Json, System, do, one_of, pick


def actors(rng: random.Random) -> System:
    holds = pick(rng, holds=["path", "newest-reference"])
    calls = one_of(
        rng,
        {},
        {
            "calls": "bank",
            **pick(rng, breaker=["off", "circuit-breaker"], mailbox=["unbounded", {"bounded": {"capacity": 5}}]),
        },
    )
    return System(
        {
            "shop": {"stack": ["actor-system", {"actor": {"path": "carts", "service": "10ms", "deduplicates": True, **calls}}]},
            "bank": {"stack": [{"server": {"service": "5ms"}}]},
            "till": {
                "stack": [
                    {
                        "actor-client": {
                            "at": "shop",
                            "path": "carts",
                            "rate": "1/s",
                            "messages": 150,
                            "delivery": "at-least-once",
                            **holds,
                        }
                    }
                ]
            },
            "user": {"stack": [{"actor-client": {"at": "shop", "path": "carts", "rate": "1/s", "patience": "2s", **holds}}]},
        },
        ["shop", "till", "user", "bank"],
        {"answered": SERVED, "delivered": "till.pending == 0"},
        ["till.done", "user.done", "till.pending", "shop.waiting", "request.not-ok"],
        ["actor-client.response"],
        calm=200,
    )


def balancer(rng: random.Random, *operation_checks: Json) -> Json:
    return {
        "stack": [
            {
                "load-balancer": {
                    "targets": "app",
                    "timeout": "2s",
                    **pick(
                        rng,
                        health=["off", "checks", {"checks": {"kind": "deep"}}, *operation_checks],
                        retries=[0, 1],
                        policy=["round-robin", "least-connections", "power-of-d", "reported-load"],
                        outlier_detection=[
                            "off",
                            {"consecutive-5xx": {"max-ejection-percent": "100%", "max-ejection-time": "60s"}},
                        ],
                    ),
                }
            }
        ]
    }


def users(rng: random.Random) -> Json:
    return {
        "stack": [
            {
                "load": {
                    "targets": "lb",
                    "rate": "2/s",
                    "patience": "3s",
                    **pick(rng, transport=["datagrams", "tcp"], arrivals=["poisson", {"closed": {"users": 2, "think": "1s"}}]),
                }
            }
        ]
    }


def web(rng: random.Random) -> System:
    return System(
        {
            "user": users(rng),
            "lb": balancer(rng),
            "app": {"count": 3, "stack": [{"server": {"service": "10ms", "workers": 2, "depends-on": "db"}}]},
            "db": {"stack": [{"server": {"service": "2ms", "workers": 2}}]},
        },
        ["user", "lb", "app1", "app2", "app3", "db"],
        {"answered": SERVED, "in-rotation": "size(lb.healthy) == 3", "idle": "all of app: (queue == 0 and busy < 2)"},
        ["app1.served", "app2.served", "sum(served of app)", "user.done", "request.not-ok"],
        ["load.response", "server.wait"],
    )


def real_balancers(rng: random.Random) -> System:
    system = web(rng)
    haproxy = {"like": "haproxy", **pick(rng, health=["checks", {"checks": {"kind": "deep"}}], redispatch=[True, False])}
    nginx = {"like": "nginx", **pick(rng, retry_on=["no-answer", "any-failure"], keep_alive=[True, False])}
    timeouts = {"timeout": "2s", **pick(rng, connect_timeout=["0s", "500ms"])}
    system.nodes["lb"]["stack"] = [{"load-balancer": {"targets": "app", **timeouts, **rng.choice([haproxy, nginx])}}]
    return system


def services(rng: random.Random) -> System:
    steps = ["begin", {"read": {"table": "stock", "for-update": True}}, {"write": {"table": "stock", "add": -1}}, "commit"]
    service = {
        "database": "db",
        "operations": {"buy": {"work": "5ms", "steps": steps}, "ready": {"steps": [{"read": {"table": "stock"}}]}},
        **pick(rng, pool=[1, 3], workers=[4, 200], transport=["tcp", "tcp", "datagrams"]),
    }
    database = {
        "tables": {"stock": {"rows": 4, "value": 10000}},
        "idle-timeout": "10s",
        **pick(rng, concurrency=["versions", "locks"]),
    }
    return System(
        {
            "user": users(rng),
            "lb": balancer(rng, {"checks": {"operation": "ready"}}),
            "app": {"count": 2, "stack": [{"service": service}]},
            "db": {"stack": [{"database": database}]},
        },
        ["lb", "app1", "app2", "db"],
        {"answered": SERVED, "in-rotation": "size(lb.healthy) == 2", "idle": "all of app: requests < 3"},
        ["app1.served", "app2.served", "db.commits", "user.done", "request.not-ok"],
        ["load.response", "service.pool-wait"],
    )


def rollout(rng: random.Random) -> System:
    pod: Json = {"start-up": "8s", "pre-stop": "5s", "readiness-probe": "http-get"}
    user, lb = users(rng), balancer(rng)
    program: Json = {"server": {"service": "10ms", "workers": 4}}
    if rng.random() < 0.3:
        pod["readiness-probe"] = {"http-get": {"operation": "ready"}}
        program = {"service": {"operations": {"work": {"work": "10ms"}, "ready": {"work": "1ms"}}}}
    return System(
        {
            "user": user,
            "lb": lb,
            "app": {"count": 6, "stack": [{"pod": pod}, program]},
            "k8s": {"stack": [{"deployment": {"replicas": 3}}]},
        },
        ["lb", "k8s", "app1", "app2", "app4", "app5"],
        {"answered": SERVED, "updated": "k8s.updated-replicas == 3 and k8s.ready-replicas == 3 and k8s.old-replicas == 0"},
        ["k8s.ready-replicas", "k8s.updated-replicas", "sum(served of app)", "request.not-ok"],
        ["load.response"],
        [do(rng.uniform(20, 80), "deployment.rollout", "k8s")],
        calm=420,
    )


def autoscaler(rng: random.Random) -> System:
    nodes = {
        "user": users(rng),
        "lb": balancer(rng),
        "k8s": {"stack": [{"autoscaler": {"min-replicas": 2, "max-replicas": 4}}]},
        "app": {"count": 4, "stack": [{"pod": {"start-up": "8s"}}, {"server": {"service": "200ms"}}]},
    }
    return System(
        nodes,
        ["lb", "k8s", "app1", "app2"],
        {"answered": SERVED, "scaled": "size(k8s.ready) >= 2"},
        ["k8s.replicas", "size(k8s.ready)", "request.not-ok"],
        ["load.response"],
        calm=330,
    )


def read_replicas(rng: random.Random) -> System:
    stack = [
        {"primary-replica": pick(rng, replication=["async", "sync"])},
        "replicated-rows",
        {"database": {"tables": {"stock": {"rows": 4, "value": 10000}}, "idle-timeout": "10s"}},
    ]
    steps = [{"write": {"table": "stock", "add": -1}}, {"read": {"table": "stock", "from-replica": True}}]
    service = {"database": "main", "replicas": "copy1, copy2", "operations": {"buy": {"steps": steps}}}
    nodes = {
        "user": {"stack": [{"load": {"targets": "app", "rate": "2/s", "patience": "3s"}}]},
        "app": {"stack": [{"service": service}]},
        "db": {"names": "main, copy1, copy2", "stack": stack},
    }
    return System(
        nodes,
        ["app", "main", "copy1", "copy2"],
        {"answered": SERVED, "streaming": "exactly 2 of db: streaming"},
        ["app.served", "main.commits", "copy1.applied", "request.not-ok"],
        ["load.response"],
    )


def sessions(rng: random.Random) -> System:
    kept_by = rng.choice(["here", {"store": {"at": "store"}}, {"replicated": {"with": "app"}}, {"token": {}}])
    nodes = {
        "people": {"stack": [{"visitors": {"site": "lb", "people": 10, "think": "2s"}}]},
        "lb": balancer(rng),
        "app": {"count": 3, "stack": [{"sessions": {"kept-by": kept_by}}]},
        "store": {"stack": ["sessions"]},
    }
    nodes["lb"]["stack"][0]["load-balancer"]["sticky"] = True
    return System(
        nodes,
        ["lb", "app1", "app2", "app3", "store"],
        {"answered": SERVED, "logged-in": "people.logged-in == 10"},
        ["people.logged-in", "app1.sessions", "log-ins.lost", "request.not-ok"],
        ["visitors.response"],
    )


def directory(rng: random.Random) -> System:
    resolver = {"resolver": {"directory": "book", "names": "web", **pick(rng, ttl=["5s", "30s"])}}
    nodes = {
        "user": {"stack": [resolver, {"load": {"targets": "web", "rate": "2/s", "patience": "2s"}}]},
        "web": {"stack": [resolver, {"server": {"service": "5ms"}}]},
        "book": {"stack": ["directory"]},
    }
    return System(
        nodes,
        ["user", "web", "book"],
        {"answered": SERVED},
        ["user.look-ups", "book.asked", "request.not-ok"],
        ["load.response"],
        [{"at": f"{rng.uniform(20, LAST):.1f}s", "move": "web"}],
    )


def orders(rng: random.Random) -> System:
    customer = {"shop": "shop", **pick(rng, batch=[False, True], tries=[1, 3])}
    nodes = {
        "ana": {"stack": [{"order-client": customer}, {"bulk": {"rate": "1/s", "to": "shop"}}]},
        "shop": {"stack": ["orders", "bulk"]},
    }
    promises = {"answered": "order.ok > 0 and order.not-ok == 0", "charged-once": "shop.charged-twice == 0"}
    return System(
        nodes,
        ["ana", "shop"],
        promises,
        ["ana.confirmed", "ana.lost", "shop.charged", "shop.received"],
        ["order-client.purchase"],
    )


def shop(rng: random.Random) -> System:
    stack = ["heartbeat", {"shop": {"items": 5000, **pick(rng, attitude=["pessimistic", "optimistic"])}}]
    nodes = {
        "shop": {"names": "east, west, north", "stack": stack},
        "people": {"count": 4, "stack": [{"buyer": {"rate": "15/min"}}]},
    }
    promises = {
        "sells": "purchase.ok > 0 and purchase.unknown == 0",
        "agree": "distinct(ledger of shop) == 1",
        "settled": "all of shop: (unsettled == 0 and waiting == 0)",
    }
    return System(
        nodes,
        ["east", "west", "north"],
        promises,
        ["east.entries", "west.entries", "sales", "sales.lost"],
        [],
        [{"at": "350s", "set": "buyer.rate", "on": "people", "to": "0/s"}],
    )


FAMILIES = [actors, web, real_balancers, services, rollout, autoscaler, read_replicas, sessions, directory, orders, shop]
