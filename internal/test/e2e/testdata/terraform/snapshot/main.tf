# What a user writes who keeps copies of a disk, and makes images of it.

variable "keep" {}

resource "aws_ebs_volume" "disk" {
  availability_zone = "eu-central-1a"
  size              = 2
}

resource "aws_ebs_snapshot" "disk" {
  volume_id = aws_ebs_volume.disk.id
  tags      = { keep = var.keep }
}

resource "aws_kms_key" "copies" {}

resource "aws_ebs_snapshot_copy" "disk" {
  source_snapshot_id = aws_ebs_snapshot.disk.id
  source_region      = "eu-central-1"
  encrypted          = true
  kms_key_id         = aws_kms_key.copies.arn
  tags               = { keep = var.keep }
}

resource "aws_ami" "disk" {
  name                = "disk"
  description         = "kept ${var.keep}"
  virtualization_type = "hvm"
  root_device_name    = "/dev/xvda"
  ebs_block_device {
    device_name = "/dev/xvda"
    snapshot_id = aws_ebs_snapshot.disk.id
    volume_size = 4
  }
}

resource "aws_ami_copy" "disk" {
  name              = "disk-copy"
  source_ami_id     = aws_ami.disk.id
  source_ami_region = "eu-central-1"
}

resource "aws_iam_role" "nightly" {
  name = "nightly"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{
    Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "dlm.amazonaws.com" }
  }] })
}

resource "aws_dlm_lifecycle_policy" "nightly" {
  description        = "nightly"
  execution_role_arn = aws_iam_role.nightly.arn
  policy_details {
    resource_types = ["VOLUME"]
    target_tags    = { backup = "yes" }
    schedule {
      name = "nightly"
      create_rule {
        interval = 24
        times    = ["03:00"]
      }
      retain_rule {
        count = var.keep
      }
    }
  }
}

output "seen" {
  value = join(" ", [aws_ebs_snapshot_copy.disk.volume_size, aws_ebs_snapshot_copy.disk.encrypted, one(aws_ami_copy.disk.ebs_block_device[*].volume_size)])
}
