# Connects descriptor 3 to a TCP port. session.go sets $host and $port. The first line is "ok", or an error.
exec 4<>"/dev/tcp/$host/$port" || { echo "the guest cannot connect to port $port of $host" >&3; exit; }
echo ok >&3
{ cat <&3 >&4; kill -KILL 0; } &
cat <&4 >&3
kill -KILL 0
