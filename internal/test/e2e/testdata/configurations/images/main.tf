# Finds images by their publishers' owners, names and parameters, and sizes a root volume by the other reserved name.

variable "image" {}

data "aws_ami" "ubuntu" {
  most_recent = true
  owners      = ["099720109477"]
  filter {
    name   = "name"
    values = ["ubuntu/images/*/ubuntu-noble-24.04-amd64-server-*"]
  }
  lifecycle {
    postcondition {
      condition     = self.root_device_name == "/dev/sda1" && one(self.block_device_mappings).ebs.volume_size == "8"
      error_message = "Ubuntu must have a root volume of 8 GiB at /dev/sda1."
    }
  }
}

data "aws_ami" "amazon_linux" {
  for_each    = toset(["^al2023-ami-2023\\..*-x86_64$", "^amzn2-ami-hvm-.*-gp2$"])
  most_recent = true
  owners      = ["amazon"]
  name_regex  = each.key
  lifecycle {
    postcondition {
      condition     = self.id == data.aws_ami.ubuntu.id && self.owner_id == "137112412989"
      error_message = "The operator's choice must answer for Amazon Linux."
    }
  }
}

data "aws_ami" "nat" {
  owners = ["568608671756"]
  filter {
    name   = "architecture"
    values = ["arm64"]
  }
}

data "aws_ssm_parameter" "amazon_linux" {
  name = "/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64"
}

resource "aws_launch_template" "web" {
  image_id      = data.aws_ssm_parameter.amazon_linux.insecure_value
  instance_type = "t3.micro"
  block_device_mappings {
    device_name = "/dev/xvda"
    ebs {
      volume_size = 12
    }
  }
}

resource "aws_instance" "web" {
  launch_template {
    id = aws_launch_template.web.id
  }
  lifecycle {
    postcondition {
      condition     = one(self.root_block_device).volume_size == 12 && length(self.ebs_block_device) == 0
      error_message = "The mapping for /dev/xvda must size the root volume."
    }
  }
}
