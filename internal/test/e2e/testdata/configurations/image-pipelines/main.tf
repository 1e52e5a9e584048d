# A weekly pipeline of Image Builder. It builds nothing here, because simulated guests run no commands.

variable "image" {}

data "aws_availability_zones" "all" {}

data "aws_subnet" "default" {
  availability_zone = data.aws_availability_zones.all.names[0]
  default_for_az    = true
}

resource "aws_iam_role" "build" {
  name = "build"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}

resource "aws_iam_instance_profile" "build" {
  role = aws_iam_role.build.name
}

resource "aws_security_group" "build" {}

resource "aws_sns_topic" "builds" {}

resource "aws_launch_template" "base" {
  image_id = var.image
}

data "aws_imagebuilder_component" "update" {
  arn = "arn:aws:imagebuilder:eu-central-1:aws:component/update-linux/1.0.0"
}

resource "aws_imagebuilder_component" "greeting" {
  name     = "greeting"
  platform = "Linux"
  version  = "1.0.0"
  tags     = { team = "web" }
  data = yamlencode({
    schemaVersion = 1.0
    parameters    = [{ Text = { type = "string" } }]
    phases = [{
      name  = "build"
      steps = [{ name = "Write", action = "CreateFile", inputs = [{ path = "/etc/motd", content = "{{ Text }}" }] }]
    }]
  })
}

resource "aws_imagebuilder_image_recipe" "base" {
  name         = "base"
  version      = "1.0.0"
  parent_image = var.image

  component {
    component_arn = data.aws_imagebuilder_component.update.arn
  }

  component {
    component_arn = aws_imagebuilder_component.greeting.arn

    parameter {
      name  = "Text"
      value = "Welcome"
    }
  }

  block_device_mapping {
    device_name = "/dev/xvdb"

    ebs {
      delete_on_termination = true
      volume_size           = 2
      volume_type           = "gp3"
    }
  }

  systems_manager_agent {
    uninstall_after_build = false
  }
}

resource "aws_imagebuilder_infrastructure_configuration" "base" {
  name                  = "base"
  instance_profile_name = aws_iam_instance_profile.build.name
  instance_types        = ["t3.micro", "t3.small"]
  subnet_id             = data.aws_subnet.default.id
  security_group_ids    = [aws_security_group.build.id]
  sns_topic_arn         = aws_sns_topic.builds.arn
  resource_tags         = { team = "web" }

  instance_metadata_options {
    http_tokens = "required"
  }
}

resource "aws_imagebuilder_distribution_configuration" "base" {
  name = "base"

  distribution {
    region = "eu-central-1"

    ami_distribution_configuration {
      name     = "base-{{ imagebuilder:buildDate }}"
      ami_tags = { team = "web" }

      launch_permission {
        user_ids = ["111122223333"]
      }
    }

    launch_template_configuration {
      launch_template_id = aws_launch_template.base.id
    }
  }
}

resource "aws_imagebuilder_image_pipeline" "base" {
  name                             = "base"
  image_recipe_arn                 = aws_imagebuilder_image_recipe.base.arn
  infrastructure_configuration_arn = aws_imagebuilder_infrastructure_configuration.base.arn
  distribution_configuration_arn   = aws_imagebuilder_distribution_configuration.base.arn

  schedule {
    schedule_expression                = "cron(0 3 ? * sun 2099)"
    pipeline_execution_start_condition = "EXPRESSION_MATCH_ONLY"
  }

  lifecycle {
    postcondition {
      condition     = startswith(self.date_next_run, "2099-01-04T03:00")
      error_message = "The first build is not on the first Sunday."
    }
  }
}
