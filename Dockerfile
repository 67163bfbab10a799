# The command line of netsplit, with its scenarios, web lessons, Python and Elixir. docs/docker.md explains the use.
FROM debian:13 AS build
# With git, the program records its commit in every result. ./netsplit installs the other packages.
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates git
# With micromamba, ./netsplit fetches newer versions of g++, CMake and emscripten than Debian 13 has.
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
WORKDIR /netsplit
COPY . .
# The number of compilers that run at once. Default: as many as the cores and the memory allow.
ARG JOBS=
RUN CMAKE_BUILD_PARALLEL_LEVEL=$JOBS ./netsplit build release
RUN CMAKE_BUILD_PARALLEL_LEVEL=$JOBS ./netsplit build web netsplit_engine
RUN ~/.cache/netsplit/tools/cmake-*/bin/cmake --install build/release --component program --prefix /installed --strip

FROM debian:13
RUN apt-get update && apt-get install -y --no-install-recommends libfmt10 libpugixml1v5 libsqlite3-0 \
    libarchive13t64 libyaml-cpp0.8 libutf8proc3 python3 elixir \
    && rm -rf /var/lib/apt/lists/*
COPY --from=build /installed /usr/local
ENV LANG=C.UTF-8
# Only the mounted folder outlives a container, so it keeps the progress in a course.
ENV XDG_STATE_HOME=/data/.local/state
WORKDIR /data
ENTRYPOINT ["netsplit"]
CMD ["--help"]
