# Launches, tags, waits for and terminates an instance with fog-aws. ARGV: endpoint, image.
require "fog/aws"

endpoint, image = ARGV
ec2 = Fog::AWS::Compute.new(
  endpoint: endpoint, region: "eu-central-1", aws_access_key_id: "AKIAEXAMPLE", aws_secret_access_key: "secret"
)
Fog.interval = 0.1

def check(what)
  raise "wrong: #{what.inspect}" unless yield
end

key = ec2.key_pairs.create(name: "fog")
check(key) { key.private_key.start_with?("-----BEGIN") }
group = ec2.security_groups.create(name: "fog", description: "with fog")
group.authorize_port_range(22..22)
server = ec2.servers.create(image_id: image, flavor_id: "t3.micro", key_name: "fog", groups: ["fog"], tags: {"Name" => "one"}, user_data: "#!/bin/sh")
server.wait_for(60) { ready? }
check(server) { server.state == "running" && server.reload.tags == {"Name" => "one"} && server.groups == ["fog"] }
ec2.tags.create(resource_id: server.identity, key: "role", value: "web")
check(server.tags) { server.reload.tags["role"] == "web" }
found = ec2.servers.all("tag:role" => "web")
check(found) { found.map(&:id) == [server.id] }
ec2.delete_tags(server.id, "role" => "web")
check(server.tags) { !server.reload.tags.key?("role") }
check(server) { server.console_output.body["output"] == "login: " }
server.reboot
server.destroy
server.wait_for(60) { state == "terminated" }
group.destroy
key.destroy
puts "fine"
