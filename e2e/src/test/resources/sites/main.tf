terraform {
  required_providers {
    aws = { source = "localhost/hashicorp/aws" }
  }
}

variable "a" {}
variable "b" {}
variable "status" { default = "Enabled" }

provider "aws" {
  region                      = "us-east-1"
  s3_use_path_style           = true
  skip_credentials_validation = true
  skip_metadata_api_check     = true
  skip_requesting_account_id  = true
  max_retries                 = 1
  endpoints {
    s3        = var.a
    s3control = var.a
  }
}

provider "aws" {
  alias                       = "b"
  region                      = "us-east-1"
  s3_use_path_style           = true
  skip_credentials_validation = true
  skip_metadata_api_check     = true
  skip_requesting_account_id  = true
  max_retries                 = 1
  endpoints {
    s3        = var.b
    s3control = var.b
  }
}

resource "aws_s3_bucket" "first" {
  bucket        = "planned"
  force_destroy = true
}

resource "aws_s3_bucket" "second" {
  provider      = aws.b
  bucket        = "planned"
  force_destroy = true
}

resource "aws_s3_bucket_versioning" "first" {
  bucket = aws_s3_bucket.first.id
  versioning_configuration { status = "Enabled" }
}

resource "aws_s3_bucket_versioning" "second" {
  provider = aws.b
  bucket   = aws_s3_bucket.second.id
  versioning_configuration { status = "Enabled" }
}

resource "aws_s3_bucket_replication_configuration" "to_b" {
  bucket = aws_s3_bucket_versioning.first.bucket
  role   = "arn:aws:iam::000000000000:role/unused"

  rule {
    id       = "all"
    priority = 1
    status   = var.status
    filter {}
    delete_marker_replication { status = "Enabled" }
    existing_object_replication { status = "Enabled" }
    destination {
      bucket = "arn:aws:s3:::b/${aws_s3_bucket_versioning.second.bucket}"
      replication_time {
        status = "Disabled"
        time { minutes = 15 }
      }
      metrics {
        status = "Disabled"
        event_threshold { minutes = 15 }
      }
    }
  }

  rule {
    priority = 2
    status   = var.status
    filter {
      and {
        prefix = "logs/"
        tags   = { keep = "yes" }
      }
    }
    delete_marker_replication { status = "Disabled" }
    source_selection_criteria {
      replica_modifications { status = "Disabled" }
    }
    destination {
      bucket        = "arn:aws:s3:::b/${aws_s3_bucket_versioning.second.bucket}"
      storage_class = "STANDARD"
    }
  }
}
