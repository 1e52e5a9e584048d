# What a user writes who wants data to outlive an instance.

variable "size" {}

data "aws_ami" "newest" {
  name_regex  = "^tiny$"
  owners      = ["self"]
  most_recent = true
}

resource "aws_instance" "web" {
  ami           = data.aws_ami.newest.id
  instance_type = "t3.micro"
}

# The provider takes volumes of an instance's own and attachments to it for one or the other.
resource "aws_instance" "own" {
  ami           = data.aws_ami.newest.id
  instance_type = "t3.micro"
  ebs_block_device {
    device_name = "/dev/sdg"
    volume_size = 4
    volume_type = "io2"
    iops        = 2000
  }
}

resource "aws_ebs_volume" "data" {
  availability_zone = aws_instance.web.availability_zone
  size              = var.size
  type              = "gp3"
  tags              = { Name = "data" }
}

resource "aws_volume_attachment" "data" {
  device_name = "/dev/sdf"
  volume_id   = aws_ebs_volume.data.id
  instance_id = aws_instance.web.id
}

output "seen" {
  value = join(" ", [
    aws_ebs_volume.data.type,
    aws_ebs_volume.data.size,
    aws_ebs_volume.data.iops,
    aws_ebs_volume.data.throughput,
    one(aws_instance.own.ebs_block_device[*].volume_type),
    one(aws_instance.own.ebs_block_device[*].iops),
    aws_volume_attachment.data.device_name,
  ])
}
