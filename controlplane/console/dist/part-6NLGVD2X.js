var o=`# The lab: a cluster to break

\`mica lab\` runs a whole cluster on one machine: servers, hosts with real guests, and a switch between them. This
tutorial starts a lab and breaks it in six exercises. The output is abridged, and your IDs, addresses and leader will
differ.

You need root, and you must first run \`make host guests build\`. Each node is
[a set of Linux namespaces with its own init process](../deploy/lab/DESIGN.md).

## Bring it up

Start three servers and two hosts:

    mica lab up --hosts 2 --servers 3 --shared-storage --server-disk 320

After a few seconds, the command lists the nodes and their units, which are the programs that each node runs:

    ┌──────┬─────────────┬───────┬────────────────────────┬────────┬──────┐
    │ NODE │ ADDRESS     │ INIT  │ UNITS                  │ GUESTS │ WIRE │
    ├──────┼─────────────┼───────┼────────────────────────┼────────┼──────┤
    │ s1   │ 10.213.0.11 │ 21090 │ server running 21112   │        │      │
    │ h1   │ 10.213.0.21 │ 21180 │ virtlogd running 21201 │        │      │
    ...

\`--shared-storage\` lets the guests of a lost host restart on another host. \`--server-disk\` gives each server a small
disk for exercise 4. A silent host counts as down after 10 seconds instead of the usual 30 (\`--host-lease\`). Your
machine can reach the lab's whole network, 10.213.0.0/23, whose upper half holds the guests' public addresses.

Configure the AWS CLI, import an image and launch two instances. Replace \`ami-...\` with the ID that the import prints.

    mica lab shell s1 -- mica aws-config --profile lab
    alias aws='aws --profile lab --endpoint-url http://10.213.0.11:8080'
    mica lab shell s1 -- mica image import ~/.cache/mica/tiny.qcow2 --name tiny
    aws ec2 create-security-group --group-name open --description "allow all traffic"
    aws ec2 authorize-security-group-ingress --group-name open --protocol=-1 --cidr 0.0.0.0/0
    aws ec2 run-instances --image-id ami-... --instance-type t3.nano --count 2 --security-groups open \\
        --maintenance-options AutoRecovery=default
    aws ec2 describe-instances --output text \\
        --query 'Reservations[].Instances[].[InstanceId,State.Name,PrivateIpAddress,PublicIpAddress]'
    i-44fee166f25589f47	running	172.31.14.83	10.213.1.34
    i-bc564ca6b08f6c183	running	172.31.6.168	10.213.1.23

The tiny guest boots in seconds and serves its instance ID at its public address:

    curl http://10.213.1.34/
    i-44fee166f25589f47

When you have finished the exercises, remove the lab with \`mica lab down\`.

## The commands

| Command | Effect |
|---|---|
| \`mica lab up\` | Creates a lab, or powers on its stopped nodes, and waits for the cluster. |
| \`mica lab status\` | Shows nodes, their processes, and slow or cut links. |
| \`mica lab shell h1\` | Opens a shell in a node. \`mica lab shell h1 -- virsh list\` runs one command. |
| \`mica lab partition s1 s2,h1\` | Cuts the links between two sides. \`--one-way\` cuts only from the first side to the second. Your machine is named \`machine\`. |
| \`mica lab slow h1 1mbit\` | Limits a node's bandwidth. The rate \`off\` removes the limit. |
| \`mica lab link DIRECTORY\` | Connects this lab, behind NAT, to the lab in that directory. \`--cut\` cuts that link, and \`mica lab slow wan 20mbit\` limits it. |
| \`mica lab heal\` | Removes all partitions and bandwidth limits. |
| \`mica lab kill h1 agent\` | Sends SIGKILL to a unit, an instance ID, \`qemu\` or \`all\`. \`--hold\` keeps the unit down. |
| \`mica lab kill h1\` | Cuts the node's power. |
| \`mica lab start h1\` | Powers a node on and starts held units. |
| \`mica lab restart h1 agent\` | Restarts a unit gracefully, as an upgrade does. |
| \`mica lab pause s1 server\` | Freezes processes. |
| \`mica lab resume s1\` | Resumes frozen processes. |
| \`mica lab down\` | Removes the lab completely. |

\`--verbose\` prints the commands that change your machine. Logs are in \`/var/lib/mica-lab/NODE/log\`. To run several labs
at once, give each its own \`--lab-dir\`, \`--lab-name\` and \`--range\`.

A lab's hosts have no \`cpu\` cgroup controller, so all guests have the same CPU weight, and [CPU credits](how-to/cpu-credits.md) are
counted but not enforced.

To try [Ceph](how-to/ceph.md), install its packages before you start a lab with three hosts and without \`--shared-storage\`. Give each host
a loop device, such as one from \`truncate -s 10G h1.img; losetup --find --show h1.img\`. Detach the devices after \`mica lab down\`.

## Mix Debian releases

A host can run libvirt, QEMU and Ceph of another Debian release, so that you can rehearse an upgrade. \`deploy/guests/cached-root.sh\` builds a
root file system of \`debian-12\`, \`debian-13\` or \`debian-testing\` from your machine's Debian mirror, and prints its path:

    mica lab up --hosts 2 --servers 1 --host-root h2="$(deploy/guests/cached-root.sh debian-13)"
    mica lab shell h2 -- virsh version

The host still uses your machine's kernel. It cannot see your machine's \`/usr\`, so run a \`mica\` that is elsewhere, such as \`bin/mica\`.

## Exercise 1: partition the leader

Find the leader, which is s1 in this example, and cut it off from the other nodes:

    mica lab shell s1 -- mica cluster status
    mica lab partition s1 s2,s3,h1,h2

Within a few seconds, the other two servers elect a new leader:

    mica lab shell s2 -- mica cluster status

A write at s2 succeeds. A read at s1 waits and then fails, because s1 cannot know what has changed since the partition:

    aws --endpoint-url http://10.213.0.12:8080 ec2 create-key-pair --key-name during --query KeyName
    aws --endpoint-url http://10.213.0.11:8080 ec2 describe-key-pairs
    An error occurred (Unavailable) when calling the DescribeKeyPairs operation ...

Every answer, even to a read, needs confirmation from a quorum. One server of three is not a quorum, so s1 steps down
within half a second.

The guests keep running throughout. Each host notices that s1 does not answer its heartbeats, finds the new leader, and
records that in its \`agent.log\`.

Run \`mica lab heal\`. Now s1 becomes a follower, receives the key pair \`during\`, and answers again.

Next, try a one-way partition. You can also freeze the leader with \`mica lab pause s1 server\`, and query it right after
\`mica lab resume s1\`.

## Exercise 2: break the MTU

Launch a guest that sends small and large pings to a neighbor. Replace 172.31.6.168 with the private address of your
guest on h1, and use the new instance's ID in the last command.

    cat > mtu.sh <<'END'
    #!/bin/sh
    (while :; do
      for size in 56 1400; do
        ping -c 1 -W 2 -s $size 172.31.6.168 >/dev/null && echo "LAB $size bytes: answered" || echo "LAB $size bytes: lost"
      done
      sleep 3
    done) &
    END
    aws ec2 run-instances --image-id ami-... --instance-type t3.nano --security-groups open --user-data file://mtu.sh
    aws ec2 get-console-output --latest --instance-id i-22eb8e5a2a1733dfd --query Output --output text | grep LAB

Both pings are answered. The new guest must run on h2, so check \`mica lab status\` and, if necessary, move the guest with
\`mica instance migrate\` in a shell on s1. Then lower the MTU of h1's network card and read the console output again:

    mica lab shell h1 -- ip link set eth0 mtu 1400

    LAB 56 bytes: answered
    LAB 1400 bytes: lost

Guests have an MTU of 1450, and the VXLAN tunnel adds 50 bytes to each packet. The large ping no longer fits h1's card.
The receiver drops the frame without telling the sender. A TCP connection would open and then hang at its first
full-size segment. For this reason, all hosts need the same MTU.

Restore the MTU with \`mica lab shell h1 -- ip link set eth0 mtu 1500\`.

## Exercise 3: lose a host

Cut the power of h1:

    mica lab kill h1

Run \`mica lab shell s1 -- mica host list\` and \`aws ec2 describe-instance-status\` every few seconds. The host and its
instance go through these states:

    21:37:52   h1 up      i-bc564ca6b08f6c183 ok
    21:37:59   h1 up      i-bc564ca6b08f6c183 insufficient-data
    21:38:03   h1 down    i-bc564ca6b08f6c183 insufficient-data
    21:38:07   h1 down    i-bc564ca6b08f6c183 ok                     (it runs on h2)

A silent host may be dead, or it may be unreachable while its guests still run. Mica therefore waits for one and a half
leases, which is 15 seconds here. By then, the guardian process of an unreachable host has killed that host's guests.
This is called fencing.

The instance then boots on h2 with the same disk and addresses. Its history shows that the first boot was fenced:

    mica lab shell s1 -- mica explain instance i-bc564ca6b08f6c183

Run \`mica lab start h1\` to bring the host back, without guests.

Next, try \`mica lab partition h1 s1,s2,s3\` instead of the power cut, while a guest runs on h1. \`mica lab status\` shows
when QEMU stops on h1 and starts on h2. Compare an instance that has \`AutoRecovery=disabled\`.

## Exercise 4: fill a disk

Fill the data disk of s2:

    mica lab shell s2 -- sh -c 'cat /dev/zero > $MICA_DATA_DIR/fill; df -h $MICA_DATA_DIR'
    cat: write error: No space left on device
    Filesystem      Size  Used Avail Use% Mounted on
    /dev/loop1      290M  286M   90K 100% /var/lib/mica-lab/s2/data

An import on that server now fails. It names the full directory and leaves no partial image:

    mica lab shell s2 -- mica image import ~/.cache/mica/debian.qcow2 --name other

\`mica cluster status\` still shows three healthy voters, because the Raft log reserves space in segments of 64 MiB. A
server that is short of space also drops old log entries. If it still cannot write its log, it exits. It then restarts
every second, while the other two servers keep the cluster running.

Free the space:

    mica lab shell s2 -- sh -c 'rm $MICA_DATA_DIR/fill'

A server that had exited returns within seconds and fetches the log entries that it missed.

## Exercise 5: spoof an address

Launch a guest that adds an address that it does not own, and pings a neighbor from both of its addresses. As in
exercise 2, use your own neighbor's address and instance ID.

    cat > spoof.sh <<'END'
    #!/bin/sh
    ip addr add 172.31.200.200/32 dev eth0
    (while :; do
      ping -c 1 -W 2 172.31.6.168 >/dev/null && echo "LAB own address: answered" || echo "LAB own address: lost"
      ping -c 1 -W 2 -I 172.31.200.200 172.31.6.168 >/dev/null && echo "LAB spoofed: answered" || echo "LAB spoofed: lost"
      sleep 3
    done) &
    END
    aws ec2 run-instances --image-id ami-... --instance-type t3.nano --security-groups open --user-data file://spoof.sh
    aws ec2 get-console-output --latest --instance-id i-83b3bc1ee44eb6cf0 --query Output --output text | grep LAB

    LAB own address: answered
    LAB spoofed: lost

\`mica explain instance\` prints the commands that show the guest's filters. Run the following command on the guest's
host, with the names that it prints:

    mica lab shell h1 -- ip netns exec mica-vpc-2fc2d6f378ce20736 iptables -t raw -nvL guest
     pkts bytes target     prot opt in     out     source               destination
        4  1312 ACCEPT     17   --  *      *       0.0.0.0              255.255.255.255      udp spt:68 dpt:67
        0     0 DROP       17   --  *      *       0.0.0.0/0            0.0.0.0/0            udp spt:67 dpt:68
       11   924 DROP       0    --  br-342274186ec *       0.0.0.0/0            0.0.0.0/0            ! match-set pairs-342274186ec src,src

The second rule stops guests from acting as DHCP servers. The last rule drops and counts the spoofed packets. It allows
only the pairs of IP and MAC address in this set:

    mica lab shell h1 -- ip netns exec mica-vpc-2fc2d6f378ce20736 ipset list pairs-342274186ec
    172.31.6.168,02:0E:0D:8F:6F:B1
    172.31.11.162,02:62:D3:34:DD:E3

ARP spoofing fails too, because the host answers ARP requests from Mica's state and ignores what guests claim.

## Exercise 6: kill it while it scales

Put an Auto Scaling group behind a load balancer. Use the ID of the security group \`open\`, and take the subnet and VPC
from \`aws ec2 describe-subnets\`. GROUP and BALANCER are the ARNs that the first two commands print.

    aws elbv2 create-target-group --name web --protocol HTTP --port 80 --vpc-id vpc-... --health-check-interval-seconds 5
    aws elbv2 create-load-balancer --name web --subnets subnet-... --security-groups sg-...
    aws elbv2 create-listener --load-balancer-arn BALANCER --protocol HTTP --port 80 \\
        --default-actions Type=forward,TargetGroupArn=GROUP
    aws autoscaling create-launch-configuration --launch-configuration-name web --image-id ami-... \\
        --instance-type t3.nano --security-groups sg-...
    aws autoscaling create-auto-scaling-group --auto-scaling-group-name web --launch-configuration-name web \\
        --min-size 2 --max-size 4 --vpc-zone-identifier subnet-... --target-group-arns GROUP
    aws ec2 describe-network-interfaces --filters 'Name=description,Values=ELB*' \\
        --query 'NetworkInterfaces[].Association.PublicIp'

The last command prints the addresses of the load balancer's two nodes. Poll each address in its own terminal. The
guests answer in turn:

    curl -sS --rate 2/s --max-time 5 'http://ADDRESS/?[1-2000]'

Scale the group out, and cut a host's power at the same time:

    aws autoscaling set-desired-capacity --auto-scaling-group-name web --desired-capacity 4
    mica lab kill h2
    aws elbv2 describe-target-health --target-group-arn GROUP

One address pauses for about two seconds while its load balancer node moves from h2 to h1. This is much faster than the
recovery in exercise 3, because the node has no disk that two copies could corrupt.

Some responses are slow until the guests of h2 have failed two health checks. Until then, the load balancer waits two
seconds for a dead target before it tries the next one.

Next, kill the leader instead: no request fails. If you kill the leader and a host together, the address must also wait
for the election.
`;var l=/^(mica|aws|curl|alias|cat|ssh) /;function r(a){let t=[],s="";for(let e of a){let n=t.at(-1);if(s!==""&&n!==void 0){n.text+=`
${e}`,(s==="\\"?!e.endsWith("\\"):e===s)&&(s="");continue}let i=l.test(e)?"command":"output";i==="output"&&n?.kind==="output"?n.text+=`
${e}`:e.trim()!==""&&t.push({kind:i,text:e}),i==="command"&&(s=e.match(/<<'(\w+)'/)?.[1]??(e.endsWith("\\")?"\\":""))}return t}function d(a){let t=[],s=[];for(let e of a.replace(/^\n+|\s+$/g,"").split(`

`)){if(e.startsWith("    ")){s.push(...e.split(`
`).map(n=>n.slice(4)),"");continue}t.push(...r(s)),s=[],e.startsWith("|")||t.push({kind:"text",text:e.replace(/\n/g," ")})}return[...t,...r(s)].map(e=>({...e,text:e.text.trimEnd()}))}var c=o.split(/^## /m).slice(1).map(a=>{let t=a.indexOf(`
`),s=a.slice(0,t).replace(/^Exercise \d+: /,"");return{id:s.toLowerCase().replace(/[^a-z]+/g,"-"),title:s.charAt(0).toUpperCase()+s.slice(1),blocks:d(a.slice(t))}}),p=c[0],b=c.filter((a,t)=>(o.match(/^## .*/gm)?.[t]??"").startsWith("## Exercise "));export{p as a,b};
