/* The least that a broker must do: copies each connection to the end of the file argv[1]. Prints its port. */
#include <arpa/inet.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

static char buffer[1 << 20];

int main(int argc, char **argv) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
  socklen_t length = sizeof address;
  int listener = socket(AF_INET, SOCK_STREAM, 0);
  int file = argc == 2 ? open(argv[1], O_WRONLY | O_CREAT, 0600) : -1;
  if (file < 0 || bind(listener, (struct sockaddr *)&address, length) || listen(listener, 1)) return 1;
  getsockname(listener, (struct sockaddr *)&address, &length);
  printf("%d\n", ntohs(address.sin_port));
  fflush(stdout);
  for (int peer; (peer = accept(listener, NULL, NULL)) >= 0; close(peer))
    for (ssize_t size; (size = read(peer, buffer, sizeof buffer)) > 0;)
      if (write(file, buffer, size) != size) return 1;
  return 1;
}
