"""Launches, tags, waits for and terminates an instance with Apache Libcloud. argv: port, image."""
import sys

from libcloud.compute.providers import get_driver
from libcloud.compute.types import NodeState, Provider

port, image = sys.argv[1:]
ec2 = get_driver(Provider.EC2)("AKIAEXAMPLE", "secret", region="eu-central-1", secure=False, host="127.0.0.1", port=int(port))

key = ec2.create_key_pair("libcloud")
assert key.private_key.startswith("-----BEGIN"), key
group = ec2.ex_create_security_group("libcloud", "with libcloud")
assert ec2.ex_authorize_security_group("libcloud", 22, 22, "0.0.0.0/0")
size = next(s for s in ec2.list_sizes() if s.id == "t3.micro")
chosen = ec2.get_image(image)
node = ec2.create_node(name="one", image=chosen, size=size, ex_keyname="libcloud", ex_security_groups=["libcloud"], ex_metadata={"role": "web"}, ex_userdata="#!/bin/sh")
[(node, addresses)] = ec2.wait_until_running([node], wait_period=0.1, timeout=60, ssh_interface="private_ips")
assert node.name == "one" and node.extra["tags"]["role"] == "web" and addresses == node.private_ips, node.extra
assert ec2.ex_create_tags(node, {"also": "this"}) and ec2.ex_describe_tags(node)["also"] == "this"
assert ec2.ex_delete_tags(node, {"also": "this"}) and "also" not in ec2.ex_describe_tags(node)
assert [n.id for n in ec2.list_nodes(ex_node_ids=[node.id])] == [node.id]
assert [n.id for n in ec2.list_nodes(ex_filters={"tag:role": "web"})] == [node.id]
assert ec2.ex_get_console_output(node)["output"] == "login: "
assert ec2.reboot_node(node)
assert ec2.destroy_node(node)
while ec2.list_nodes(ex_node_ids=[node.id])[0].state != NodeState.TERMINATED:
    pass
assert ec2.ex_delete_security_group("libcloud") and ec2.delete_key_pair(key)
print("fine")
