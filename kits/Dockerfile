# Build it in the folder of the archives: docker build -f kits/Dockerfile -t loupe out/archives
FROM debian:bookworm-slim
ARG PLATFORM=linux-x64
ADD loupe-*-${PLATFORM}.tar.xz /opt/
ENV PATH=/opt/loupe/bin:$PATH
RUN useradd --create-home loupe
USER loupe
EXPOSE 19092 18081
ENTRYPOINT ["loupe", "cluster", "--ephemeral", "--brokers=1", "--container-bind=0.0.0.0"]
CMD ["--container-host=localhost"]
