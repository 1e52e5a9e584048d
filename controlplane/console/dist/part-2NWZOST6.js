import{a as L,b as N}from"/console/part-ERP2XLHI.js";import{d as m}from"/console/part-VKUMFKAL.js";import{S as I,V as e,W as T,X as D,Y as R,_ as u,aa as C,b,d as y,f as v,h as k,n as x,q as A,r as p}from"/console/part-5GRDKQYG.js";var f=`# The lab: a cluster to break

\`mica lab\` runs a whole cluster on one machine: servers, hosts with real guests, and a switch between them. This
tutorial starts a lab and breaks it in six exercises. The output is abridged, and your IDs, addresses and leader will
differ.

You need root, and you must first run \`make host guests build\`. Each node is
[a set of Linux namespaces with its own init process](adr/0080-lab-nodes-are-namespaces-with-an-init.md).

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
To see the tunnel's MTU, use the name of your VPC's namespace:

    mica lab shell h2 -- ip -n mica-vpc-2fc2d6f378ce20736 link show type vxlan
    4: vx-342274186ec@if4: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1450 ...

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
`;var M=/^(mica|aws|curl|alias|cat|ssh) /;function E(n){let t=[],a="";for(let s of n){let i=t.at(-1);if(a!==""&&i!==void 0){i.text+=`
${s}`,(a==="\\"?!s.endsWith("\\"):s===a)&&(a="");continue}let d=M.test(s)?"command":"output";d==="output"&&i?.kind==="output"?i.text+=`
${s}`:s.trim()!==""&&t.push({kind:d,text:s}),d==="command"&&(a=s.match(/<<'(\w+)'/)?.[1]??(s.endsWith("\\")?"\\":""))}return t}function O(n){let t=[],a=[];for(let s of n.replace(/^\n+|\s+$/g,"").split(`

`)){if(s.startsWith("    ")){a.push(...s.split(`
`).map(i=>i.slice(4)),"");continue}t.push(...E(a)),a=[],s.startsWith("|")||t.push({kind:"text",text:s.replace(/\n/g," ")})}return[...t,...E(a)].map(s=>({...s,text:s.text.trimEnd()}))}var B=f.split(/^## /m).slice(1).map(n=>{let t=n.indexOf(`
`),a=n.slice(0,t).replace(/^Exercise \d+: /,"");return{id:a.toLowerCase().replace(/[^a-z]+/g,"-"),title:a.charAt(0).toUpperCase()+a.slice(1),blocks:O(n.slice(t))}}),w=B[0],h=B.filter((n,t)=>(f.match(/^## .*/gm)?.[t]??"").startsWith("## Exercise "));var o=p.learn;function q({text:n}){let t=n.replace(/\[([^\]]+)\]\([^)]+\)/g,"$1").split(/(`[^`]+`|\*[^*\s][^*]*\*)/);return e("p",{children:t.map(a=>a.startsWith("`")?e("code",{children:a.slice(1,-1)}):/^\*.+\*$/.test(a)?e("em",{children:a.slice(1,-1)}):a)})}var P=({of:n})=>e(b,{children:n.map(t=>t.kind==="text"?e(q,{text:t.text}):t.kind==="output"?e("pre",{class:t.text.includes("│")?"out drawn":"out",tabIndex:0,children:t.text}):e("div",{class:"cmd long",children:[e("code",{children:t.text}),e(C,{text:()=>t.text})]}))});function ee({lesson:n}){let t=h.findIndex(i=>i.id===n),a=h[t];if(a===void 0)return e(z,{});let s=h[t+1];return e(m,{title:a.title,command:"mica lab status",children:e("div",{class:"learn",children:[e("article",{class:"lesson",children:[e("p",{class:"faint",children:[e("a",{href:"/learn",children:o.title})," / ",t+1," of ",h.length]}),e("h1",{children:a.title}),e(P,{of:a.blocks}),s!==void 0&&e("p",{children:e("a",{href:`/learn/${s.id}`,children:o.next(s.title)})})]}),e($,{})]})})}var z=()=>e(m,{title:o.title,command:"mica lab up",children:[e("div",{class:"head",children:[e("h1",{children:o.title}),e("p",{class:"sum",children:o.what})]}),e("ol",{class:"course",children:h.map((n,t)=>e("li",{children:[e("span",{class:"n",children:t+1}),e("div",{children:[e("h2",{children:e("a",{href:`/learn/${n.id}`,children:n.title})}),e("p",{class:"quiet",children:o.questions[n.id]})]})]}))}),w!==void 0&&e(u,{title:o.before,children:e("div",{class:"lesson",children:e(P,{of:w.blocks})})})]});function W(n,t){let a=new Map;if(t==="lost"&&a.set("leader",o.nobody),t!==null&&typeof t=="object"){let s=t.Servers?.find(i=>i.Leader);a.set("leader",s===void 0?o.nobody:o.leads(s.Name||s.ID,t.Term));for(let i of t.Servers??[])a.set(i.ID,i.Healthy?o.answers(i.Name||i.ID):o.silent(i.Name||i.ID))}for(let s of n.hosts)a.set(s.ID,o.host(s.Name,s.Up?"up":"down"));if(n.hosts.length>0)for(let s of n.instances.values())a.set(s.id,o.guest(s.name||s.id,A[s.state],n.hosts.find(i=>i.ID===n.hostOf.get(s.id))?.Name??""));return a}function $(){let n=I(),t=L(),a=k(new Map),[s,i]=y([]);if(v(()=>{let r=W(n,t),l=a.current,g=[...r].filter(([c,S])=>l.has(c)&&l.get(c)!==S).map(([,c])=>({at:new Date,text:c}));a.current=new Map([...l,...r]),g.length>0&&i(c=>[...c,...g].slice(-50))}),n.session?.operator!==!0)return e("aside",{class:"stack live",children:e("p",{class:"quiet",children:o.elsewhere})});let d=[...n.instances.values()].filter(r=>r.state!=="terminated").slice(0,20);return e("aside",{class:"stack live","aria-label":o.now,children:[e(N,{of:t}),e(u,{title:p.places.hosts,children:e("ul",{class:"servers",children:n.hosts.slice(0,20).map(r=>e("li",{children:[e("b",{class:"name",children:r.Name}),e(D,{is:r.Up?"running":"failed",children:r.Up?"up":"down"}),e("span",{class:"names",children:d.filter(l=>n.hostOf.get(l.id)===r.ID).map(l=>e(R,{i:l}))})]},r.ID))})}),e(u,{title:o.seen,children:s.length===0?e("p",{class:"quiet",children:o.nothing}):e("ol",{class:"steps","aria-live":"polite",children:s.map(r=>e("li",{children:[e("time",{children:x(r.at)}),e("span",{children:r.text})]}))})}),t==="alone"&&e("p",{class:"row quiet",children:[e(T,{is:"warn"}),o.elsewhere]})]})}export{ee as Learn};
