# With an account ID, version 6 of the provider asks for a bucket's tags at ACCOUNT.127.0.0.1, which no resolver knows.
provider "aws" {
  skip_requesting_account_id  = true
  skip_credentials_validation = true
}

resource "aws_s3_bucket" "files" {
  bucket        = "files"
  force_destroy = true
  tags          = { team = "web" }
}

resource "aws_s3_bucket_versioning" "files" {
  bucket = aws_s3_bucket.files.id
  versioning_configuration { status = "Enabled" }
}

resource "aws_s3_bucket_public_access_block" "files" {
  bucket            = aws_s3_bucket.files.id
  block_public_acls = true
}

resource "aws_s3_bucket_policy" "files" {
  bucket = aws_s3_bucket_public_access_block.files.id
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Principal = "*", Action = "s3:GetObject", Resource = "${aws_s3_bucket.files.arn}/public/*" }]
  })
}

resource "aws_s3_bucket_lifecycle_configuration" "files" {
  bucket = aws_s3_bucket.files.id
  rule {
    id     = "old"
    status = "Enabled"
    filter {}
    noncurrent_version_expiration { noncurrent_days = 30 }
    abort_incomplete_multipart_upload { days_after_initiation = 7 }
  }
  rule {
    id     = "logs"
    status = "Enabled"
    filter {
      and {
        prefix = "logs/"
        tags   = { keep = "no" }
      }
    }
    expiration { days = 7 }
  }
}

resource "aws_s3_object" "script" {
  bucket   = aws_s3_bucket_versioning.files.id
  key      = "public/set up.sh"
  content  = "echo hello"
  metadata = { owner = "web" }
  tags     = { keep = "yes" }
}

resource "aws_s3_bucket_cors_configuration" "files" {
  bucket = aws_s3_bucket.files.id
  cors_rule {
    allowed_origins = ["https://*.example.org"]
    allowed_methods = ["PUT", "POST"]
    allowed_headers = ["*"]
    expose_headers  = ["ETag"]
    max_age_seconds = 600
  }
  cors_rule {
    allowed_origins = ["*"]
    allowed_methods = ["GET"]
  }
}

resource "aws_kms_key" "vault" {
  deletion_window_in_days = 7
}

resource "aws_s3_bucket" "vault" {
  bucket              = "vault"
  force_destroy       = true
  object_lock_enabled = true
}

resource "aws_s3_bucket_server_side_encryption_configuration" "vault" {
  bucket = aws_s3_bucket.vault.id
  rule {
    bucket_key_enabled = true
    apply_server_side_encryption_by_default {
      sse_algorithm     = "aws:kms"
      kms_master_key_id = aws_kms_key.vault.arn
    }
  }
}

resource "aws_s3_bucket_object_lock_configuration" "vault" {
  bucket = aws_s3_bucket_server_side_encryption_configuration.vault.id
  rule {
    default_retention {
      mode = "GOVERNANCE"
      days = 1
    }
  }
}

# The object gets the bucket's defaults. force_destroy bypasses its retention.
resource "aws_s3_object" "record" {
  bucket        = aws_s3_bucket_object_lock_configuration.vault.id
  key           = "record"
  content       = "kept"
  force_destroy = true
  lifecycle {
    ignore_changes = [object_lock_mode, object_lock_retain_until_date]
    postcondition {
      condition     = self.kms_key_id == aws_kms_key.vault.arn
      error_message = "The object is not encrypted with the bucket's key."
    }
  }
}
