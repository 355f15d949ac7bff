# One image for all roles: docker build -f docker/Dockerfile -t martlet .
# It is built from source, and needs only Docker on the host, without BuildKit. The first stage has the libraries in a
# separate layer, which Docker reuses until a pom.xml changes.

FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /martlet
COPY pom.xml ./
COPY bench/pom.xml bench/
COPY common/pom.xml common/
COPY container-server/pom.xml container-server/
COPY cluster-client/pom.xml cluster-client/
COPY e2e/pom.xml e2e/
COPY identity/pom.xml identity/
COPY key-manager/pom.xml key-manager/
COPY remote/pom.xml remote/
COPY launcher/pom.xml launcher/
COPY manual/pom.xml manual/
COPY object-server/pom.xml object-server/
COPY proxy-server/pom.xml proxy-server/
COPY console/pom.xml console/
COPY replicator/pom.xml replicator/
COPY background/pom.xml background/
COPY ring-builder/pom.xml ring-builder/
COPY storage-service/pom.xml storage-service/
COPY jobs/pom.xml jobs/
COPY control/pom.xml control/
COPY cli/pom.xml cli/
ARG MAVEN_FLAGS="-B -q -pl launcher -am -Dproduct"
# Without sources, this only loads the libraries. Maven could later take its empty jars for up to date.
RUN mvn $MAVEN_FLAGS package && rm -rf ./*/target
COPY common/src common/src
COPY container-server/src container-server/src
COPY cluster-client/src cluster-client/src
COPY identity/src identity/src
COPY key-manager/src key-manager/src
COPY remote/src remote/src
COPY launcher/src launcher/src
COPY object-server/src object-server/src
COPY proxy-server/src proxy-server/src
COPY console/src console/src
COPY replicator/src replicator/src
COPY background/src background/src
COPY ring-builder/src ring-builder/src
COPY storage-service/src storage-service/src
COPY jobs/src jobs/src
COPY control/src control/src
COPY cli/src cli/src
# For martlet --version and status: --build-arg COMMIT=$(git rev-parse HEAD)
ARG COMMIT=""
RUN mvn $MAVEN_FLAGS "-Dmartlet.commit=$COMMIT" package

# One release of Java on one release of Ubuntu: the short tags move. The tests read the name from this line.
FROM eclipse-temurin:25.0.5.1_2-jre-noble AS runtime
# The id is fixed, so that later images can use the files in existing volumes.
ARG ID=10001
RUN groupadd --system --gid $ID martlet \
    && useradd --system --uid $ID --gid $ID --home-dir /var/lib/martlet --shell /usr/sbin/nologin martlet \
    && install -d -o martlet -g martlet /etc/martlet /etc/martlet/rings /srv/martlet /srv/martlet/d1 \
        /var/lib/martlet /var/lib/martlet/rings /run/martlet /data /data1 /data2 /data3 /data4 \
    && install -d /usr/local/bin
COPY --from=build /martlet/launcher/target/dist /opt/martlet
COPY martlet LICENSE /opt/martlet/
COPY docker/in-image /opt/martlet/docker
COPY --chown=martlet:martlet etc/*.toml /etc/martlet/
COPY etc/*.toml /usr/share/martlet/etc/
# Each cluster needs its own cluster.toml, because the file contains its secret.
RUN rm /etc/martlet/cluster.toml \
    && ln -s /opt/martlet/martlet /usr/local/bin/martlet \
    && martlet notices /opt/martlet \
    && martlet make-archive

# The servers listen on all addresses of the container. docs/run/docker.md explains these variables.
ENV MARTLET_PROXY_SERVER__LISTEN__BIND_IP=0.0.0.0 \
    MARTLET_OBJECT_SERVER__SERVER__HOST=0.0.0.0 \
    MARTLET_CONTAINER_SERVER__SERVER__HOST=0.0.0.0

# As with MinIO's image, Compose keeps this volume when it recreates a container whose file names none.
VOLUME /data
USER martlet
# 8080: the API for clients. 8090: the console. 6200, 6201, 6202: objects, containers and accounts, only for other servers.
EXPOSE 8080 8090 6200 6201 6202
STOPSIGNAL SIGTERM
# A slow start does not count as a failure: the start period lasts until the first good answer.
HEALTHCHECK --interval=5s --timeout=5s --start-period=300s --retries=3 CMD ["/opt/martlet/docker/healthcheck"]
# The script executes the JVM in its place: so the JVM is process 1 and gets the signals.
ENTRYPOINT ["/opt/martlet/martlet"]
CMD ["serve", "/data"]

# For set-ups that were written for MinIO: docker build -f docker/Dockerfile --target for-minio -t martlet:for-minio .
# They expect root, and mount directories that belong to it.
FROM runtime AS for-minio
USER root
RUN { command -v curl || { apt-get update && apt-get install -y --no-install-recommends curl && rm -rf /var/lib/apt/lists/*; }; } \
    && ln -s /opt/martlet/docker/minio /opt/martlet/docker/mc /usr/bin/ \
    && ln -s /opt/martlet/docker/minio /usr/bin/docker-entrypoint.sh
EXPOSE 9000 9001
ENTRYPOINT ["/usr/bin/minio"]
CMD ["minio"]

# The last stage is the default.
FROM runtime
