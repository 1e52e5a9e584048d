# A network, a key pair, a role and an instance that has it, with the modules of amazon.aws and community.aws. Run again it changes nothing.
- hosts: localhost
  connection: local
  gather_facts: false
  module_defaults:
    group/aws: &cloud
      endpoint_url: "{{ endpoint }}"
      region: eu-central-1
    community.aws.iam_role: *cloud
  tasks:
    - amazon.aws.ec2_vpc_net:
        name: play
        cidr_block: 10.20.0.0/16
        dns_support: true
        dns_hostnames: true
        tags: {made-by: ansible}
      register: vpc
    - amazon.aws.ec2_vpc_subnet:
        vpc_id: "{{ vpc.vpc.id }}"
        cidr: 10.20.1.0/24
        az: eu-central-1a
        map_public: true
        tags: {Name: play}
      register: subnet
    - amazon.aws.ec2_vpc_igw:
        vpc_id: "{{ vpc.vpc.id }}"
        tags: {Name: play}
      register: gateway
    - amazon.aws.ec2_vpc_route_table:
        vpc_id: "{{ vpc.vpc.id }}"
        tags: {Name: play}
        subnets: ["{{ subnet.subnet.id }}"]
        routes: [{dest: 0.0.0.0/0, gateway_id: "{{ gateway.gateway_id }}"}]
    - amazon.aws.ec2_security_group:
        name: play
        description: what the play lets in
        vpc_id: "{{ vpc.vpc.id }}"
        tags: {Name: play}
        rules:
          - {proto: tcp, ports: [22, 80], cidr_ip: 0.0.0.0/0, rule_desc: everybody}
          - {proto: all, group_name: play}
      register: group
    - amazon.aws.ec2_key:
        name: play
        key_material: "{{ lookup('file', key_file) }}"
    - community.aws.iam_role:
        name: play
        assume_role_policy_document: '{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": {"Service": "ec2.amazonaws.com"}, "Action": "sts:AssumeRole"}]}'
        managed_policies: [arn:aws:iam::aws:policy/AmazonEC2ReadOnlyAccess]
        create_instance_profile: true
    - amazon.aws.ec2_instance:
        name: play
        image_id: "{{ image }}"
        instance_type: t3.micro
        key_name: play
        instance_role: play
        vpc_subnet_id: "{{ subnet.subnet.id }}"
        security_group: "{{ group.group_id }}"
        user_data: "#!/bin/sh"
        wait: true
        state: running
