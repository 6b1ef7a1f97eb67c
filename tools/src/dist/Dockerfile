# A node in a container, from Debian's package. In the folder with the packages:
#
#   docker build -t helenus .
#   docker run -e HELENUS_SUPERUSER_PASSWORD -p 9042:9042 -v helenus:/var/lib/helenus helenus
#
# The variable is the first password of the superuser "cassandra". Without it, the node does not start.
FROM debian:stable-slim
# The base image omits documentation, but log messages cite the manual.
RUN --mount=type=bind,target=/packages dpkg --path-include='/usr/share/doc/helenus/*' --install /packages/helenus_*.deb && [ "$(id -u helenus)" = 999 ]
# The commands and directories of Cassandra's image.
RUN for name in docker-entrypoint.sh cassandra; do install /usr/lib/helenus/lib/entrypoint.sh "/usr/local/bin/$name"; done
RUN ln -s usr/local/bin/docker-entrypoint.sh / && install -d -o helenus -g helenus /etc/cassandra /var/lib/cassandra /var/lib/cassandra/data
# By number, so that Kubernetes can verify runAsNonRoot.
USER 999
VOLUME /var/lib/helenus
EXPOSE 9042 7000 9180
# The node reads the CASSANDRA_* variables, and by default listens on the container's addresses.
ENV HELENUS_CONTAINER=true
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["helenus", "server"]
