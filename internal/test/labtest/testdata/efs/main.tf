# A file system with a mount target in each of two zones, and two instances on different hosts.
variable "ami" { type = string }

data "aws_availability_zones" "all" {}

data "aws_subnet" "default" {
  count             = 2
  availability_zone = data.aws_availability_zones.all.names[count.index]
}

resource "aws_security_group" "clients" {
  ingress {
    protocol    = "tcp"
    from_port   = 2323
    to_port     = 2323
    cidr_blocks = ["0.0.0.0/0"]
  }
  egress {
    protocol    = "-1"
    from_port   = 0
    to_port     = 0
    cidr_blocks = data.aws_subnet.default[*].cidr_block
  }
}

resource "aws_security_group" "nfs" {
  ingress {
    protocol        = "tcp"
    from_port       = 2049
    to_port         = 2049
    security_groups = [aws_security_group.clients.id]
  }
}

resource "aws_efs_file_system" "shared" {
  creation_token  = "shared"
  encrypted       = true
  throughput_mode = "elastic"
  tags            = { Name = "shared", "mica:size" = "1GiB" }
  lifecycle_policy { transition_to_ia = "AFTER_30_DAYS" }
  protection { replication_overwrite = "DISABLED" }
}

resource "aws_efs_mount_target" "shared" {
  count           = 2
  file_system_id  = aws_efs_file_system.shared.id
  subnet_id       = data.aws_subnet.default[count.index].id
  security_groups = [aws_security_group.nfs.id]
}

resource "aws_efs_backup_policy" "shared" {
  file_system_id = aws_efs_file_system.shared.id
  backup_policy { status = "ENABLED" }
}

resource "aws_efs_file_system_policy" "shared" {
  file_system_id = aws_efs_file_system.shared.id
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Principal = { AWS = "*" }, Action = "elasticfilesystem:Client*", Resource = aws_efs_file_system.shared.arn }]
  })
}

data "aws_efs_file_system" "shared" { file_system_id = aws_efs_file_system.shared.id }
data "aws_efs_mount_target" "first" { mount_target_id = aws_efs_mount_target.shared[0].id }
data "aws_efs_access_points" "none" { file_system_id = aws_efs_file_system.shared.id }

resource "aws_instance" "client" {
  count                  = 2
  ami                    = var.ami
  instance_type          = "t3.nano"
  subnet_id              = data.aws_subnet.default[0].id
  vpc_security_group_ids = [aws_security_group.clients.id]
  user_data              = file("client.sh")
}
