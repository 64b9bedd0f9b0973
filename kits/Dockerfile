# Build it in the folder of the archives: docker build -f kits/Dockerfile -t loupe out/archives
# With --platform linux/amd64,linux/arm64, each image takes the archive of its platform.
FROM debian:bookworm-slim AS archive-amd64
ADD loupe-*-linux-x64.tar.xz /opt/

FROM debian:bookworm-slim AS archive-arm64
ADD loupe-*-linux-arm64.tar.xz /opt/

FROM archive-${TARGETARCH}
ENV PATH=/opt/loupe/bin:$PATH
RUN useradd --create-home loupe
USER loupe
EXPOSE 19092 18081
ENTRYPOINT ["loupe", "cluster", "--ephemeral", "--brokers=1", "--container-bind=0.0.0.0"]
CMD ["--container-host=localhost"]
