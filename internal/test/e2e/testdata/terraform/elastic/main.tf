# A load balancer before a group that scales, and some Spot instances.

variable "image" {}

variable "size" {}

resource "aws_vpc" "web" {
  cidr_block = "10.90.0.0/16"
}

resource "aws_subnet" "web" {
  count             = 2
  vpc_id            = aws_vpc.web.id
  cidr_block        = "10.90.${count.index}.0/24"
  availability_zone = ["eu-central-1a", "eu-central-1b"][count.index]
}

resource "aws_acm_certificate" "web" {
  certificate_body = file("web.pem")
  private_key      = file("web.pem")
}

resource "aws_lb" "web" {
  internal     = true
  subnets      = aws_subnet.web[*].id
  idle_timeout = 30 * var.size
}

resource "aws_lb_target_group" "web" {
  port                 = 80
  protocol             = "HTTP"
  vpc_id               = aws_vpc.web.id
  deregistration_delay = 1
  health_check {
    path = "/health/${var.size}"
  }
}

resource "aws_ssm_parameter" "clients" {
  name  = "clients"
  type  = "String"
  value = split("-----BEGIN PRIVATE", file("web.pem"))[0]
}

resource "aws_lb_trust_store" "clients" {
  ca_certificates_bundle_s3_bucket = "ssm"
  ca_certificates_bundle_s3_key    = aws_ssm_parameter.clients.name
}

resource "aws_lb_listener" "web" {
  load_balancer_arn = aws_lb.web.arn
  port              = 443
  protocol          = "HTTPS"
  certificate_arn   = aws_acm_certificate.web.arn

  routing_http_response_strict_transport_security_header_value = "max-age=${600 * var.size}"

  mutual_authentication {
    mode            = "verify"
    trust_store_arn = aws_lb_trust_store.clients.arn
  }
  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.web.arn
  }
}

resource "aws_lb_listener_rule" "old" {
  listener_arn = aws_lb_listener.web.arn
  condition {
    path_pattern {
      values = ["/old/*"]
    }
  }
  action {
    type = "redirect"
    redirect {
      path        = "/"
      status_code = "HTTP_301"
    }
  }
}

resource "aws_lb" "mail" {
  load_balancer_type = "network"
  internal           = true
  subnets            = aws_subnet.web[*].id
}

resource "aws_lb_target_group" "mail" {
  port              = 25
  protocol          = "TCP"
  vpc_id            = aws_vpc.web.id
  proxy_protocol_v2 = true
}

resource "aws_lb_listener" "mail" {
  load_balancer_arn = aws_lb.mail.arn
  port              = 25
  protocol          = "TCP"
  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.mail.arn
  }
}

resource "aws_launch_template" "web" {
  image_id      = var.image
  instance_type = "t3.nano"
  user_data     = base64encode("version ${var.size}")
}

resource "aws_autoscaling_group" "web" {
  min_size            = var.size
  max_size            = 6
  vpc_zone_identifier = aws_subnet.web[*].id
  target_group_arns   = [aws_lb_target_group.web.arn]
  health_check_type   = "ELB"
  enabled_metrics     = ["GroupInServiceInstances"]
  mixed_instances_policy {
    instances_distribution {
      on_demand_percentage_above_base_capacity = 50
    }
    launch_template {
      launch_template_specification {
        launch_template_id = aws_launch_template.web.id
        version            = aws_launch_template.web.latest_version
      }
      override {
        instance_type = "t3.micro"
      }
    }
  }
  instance_refresh {
    strategy = "Rolling"
    preferences {
      instance_warmup = 0
    }
  }
  tag {
    key                 = "size"
    value               = var.size
    propagate_at_launch = true
  }
}

resource "aws_iam_service_linked_role" "spare" {
  aws_service_name = "autoscaling.amazonaws.com"
  custom_suffix    = "spare"
}

resource "aws_autoscaling_group" "spare" {
  service_linked_role_arn = aws_iam_service_linked_role.spare.arn

  min_size            = 0
  max_size            = var.size
  vpc_zone_identifier = aws_subnet.web[*].id
  launch_template {
    id = aws_launch_template.web.id
  }
  warm_pool {}
}

resource "aws_autoscaling_lifecycle_hook" "spare" {
  name                   = "save"
  heartbeat_timeout      = 60
  autoscaling_group_name = aws_autoscaling_group.spare.name
  lifecycle_transition   = "autoscaling:EC2_INSTANCE_TERMINATING"
}

resource "aws_autoscaling_policy" "requests" {
  name                   = "requests"
  autoscaling_group_name = aws_autoscaling_group.web.name
  policy_type            = "TargetTrackingScaling"
  target_tracking_configuration {
    target_value = 100 * var.size
    predefined_metric_specification {
      predefined_metric_type = "ALBRequestCountPerTarget"
      resource_label         = "${aws_lb.web.arn_suffix}/${aws_lb_target_group.web.arn_suffix}"
    }
  }
}

resource "aws_autoscaling_policy" "more" {
  name                   = "more"
  autoscaling_group_name = aws_autoscaling_group.web.name
  adjustment_type        = "ChangeInCapacity"
  scaling_adjustment     = 1
}

resource "aws_cloudwatch_metric_alarm" "busy" {
  alarm_name          = "busy"
  namespace           = "AWS/EC2"
  metric_name         = "CPUUtilization"
  dimensions          = { AutoScalingGroupName = aws_autoscaling_group.web.name }
  statistic           = "Average"
  period              = 60
  evaluation_periods  = 2
  comparison_operator = "GreaterThanThreshold"
  threshold           = 80
  alarm_actions       = [aws_autoscaling_policy.more.arn, aws_sns_topic.pages.arn]
}

resource "aws_sns_topic" "pages" {
  display_name = "Pages ${var.size}"
}

resource "aws_sqs_queue" "failed" {
  sqs_managed_sse_enabled = true
}

resource "aws_sqs_queue" "pages" {
  visibility_timeout_seconds = 60 * var.size
  redrive_policy             = jsonencode({ deadLetterTargetArn = aws_sqs_queue.failed.arn, maxReceiveCount = 4 })
}

resource "aws_sqs_queue_policy" "pages" {
  queue_url = aws_sqs_queue.pages.url
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow", Principal = { Service = "sns.amazonaws.com" }, Action = "sqs:SendMessage", Resource = aws_sqs_queue.pages.arn
      Condition = { ArnEquals = { "aws:SourceArn" = aws_sns_topic.pages.arn } }
    }]
  })
}

resource "aws_sns_topic_subscription" "queue" {
  topic_arn = aws_sns_topic.pages.arn
  protocol  = "sqs"
  endpoint  = aws_sqs_queue.pages.arn
}

resource "aws_iam_user" "visitor" {
  name          = "visitor"
  force_destroy = true
}

resource "aws_sns_topic_subscription" "pager" {
  topic_arn              = aws_sns_topic.pages.arn
  protocol               = "https"
  endpoint               = "https://127.0.0.1:1/pager"
  endpoint_auto_confirms = true
}

resource "aws_autoscaling_notification" "failures" {
  group_names   = [aws_autoscaling_group.web.name]
  notifications = ["autoscaling:EC2_INSTANCE_LAUNCH_ERROR"]
  topic_arn     = aws_sns_topic.pages.arn
}

resource "aws_autoscaling_policy" "ahead" {
  name                   = "ahead"
  autoscaling_group_name = aws_autoscaling_group.web.name
  policy_type            = "PredictiveScaling"
  predictive_scaling_configuration {
    metric_specification {
      target_value = 20 * var.size
      predefined_metric_pair_specification {
        predefined_metric_type = "ASGCPUUtilization"
      }
    }
  }
}

resource "aws_cloudwatch_log_group" "web" {
  retention_in_days = 7
}

resource "aws_cloudwatch_log_metric_filter" "errors" {
  name           = "errors"
  log_group_name = aws_cloudwatch_log_group.web.name
  pattern        = "ERROR"
  metric_transformation {
    namespace = "App"
    name      = "Errors"
    value     = var.size
  }
}

resource "aws_autoscaling_schedule" "morning" {
  scheduled_action_name  = "morning"
  autoscaling_group_name = aws_autoscaling_group.web.name
  recurrence             = "0 8 * * 1-5"
  min_size               = -1
  max_size               = -1
  desired_capacity       = 4
}

resource "aws_spot_instance_request" "batch" {
  ami                  = var.image
  instance_type        = "t3.nano"
  subnet_id            = aws_subnet.web[0].id
  wait_for_fulfillment = true
}

# It is empty: with terminate_instances the provider waits five minutes before it looks whether a fleet is gone.
resource "aws_ec2_fleet" "batch" {
  excess_capacity_termination_policy = var.size > 2 ? "no-termination" : "termination"
  launch_template_config {
    launch_template_specification {
      launch_template_id = aws_launch_template.web.id
      version            = 1
    }
    override {
      subnet_id = aws_subnet.web[0].id
    }
  }
  target_capacity_specification {
    default_target_capacity_type = "spot"
    total_target_capacity        = 0
  }
}

resource "aws_spot_fleet_request" "batch" {
  iam_fleet_role  = "arn:aws:iam::123456789012:role/fleet"
  target_capacity = 0
  launch_specification {
    ami           = var.image
    instance_type = "t3.nano"
    subnet_id     = aws_subnet.web[0].id
  }
}
