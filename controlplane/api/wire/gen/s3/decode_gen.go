// Code generated from gen/models and gen/members/s3.txt; DO NOT EDIT.

package s3

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *AbortIncompleteMultipartUpload) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DaysAfterInitiation":
			v.DaysAfterInitiation = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *AccessControlPolicy) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AccessControlList":
			v.Grants = []*Grant{}
			for k := range d.Items(k, "Grant") {
				e := new(Grant)
				e.DecodeQuery(d, k)
				v.Grants = append(v.Grants, e)
			}
		case "Owner":
			if e := new(Owner); d.Given(e, k) {
				v.Owner = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *BlockedEncryptionTypes) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EncryptionType":
			v.EncryptionType = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesEncryptionType); e != nil {
					v.EncryptionType = append(v.EncryptionType, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *BucketLifecycleConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Rule":
			v.Rules = []*LifecycleRule{}
			for k := range d.Items(k, "") {
				e := new(LifecycleRule)
				e.DecodeQuery(d, k)
				v.Rules = append(v.Rules, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Rules != nil, n, "Rule")
}

// DecodeQuery implements query.Decodable.
func (v *BucketLoggingStatus) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LoggingEnabled":
			if e := new(LoggingEnabled); d.Given(e, k) {
				v.LoggingEnabled = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CORSConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CORSRule":
			v.CORSRules = []*CORSRule{}
			for k := range d.Items(k, "") {
				e := new(CORSRule)
				e.DecodeQuery(d, k)
				v.CORSRules = append(v.CORSRules, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CORSRules != nil, n, "CORSRule")
}

// DecodeQuery implements query.Decodable.
func (v *CORSRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ID":
			v.ID = d.Text(k)
		case "AllowedHeader":
			v.AllowedHeaders = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AllowedHeaders = append(v.AllowedHeaders, *e)
				}
			}
		case "AllowedMethod":
			v.AllowedMethods = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AllowedMethods = append(v.AllowedMethods, *e)
				}
			}
		case "AllowedOrigin":
			v.AllowedOrigins = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.AllowedOrigins = append(v.AllowedOrigins, *e)
				}
			}
		case "ExposeHeader":
			v.ExposeHeaders = []string{}
			for k := range d.Items(k, "") {
				if e := d.Text(k); e != nil {
					v.ExposeHeaders = append(v.ExposeHeaders, *e)
				}
			}
		case "MaxAgeSeconds":
			v.MaxAgeSeconds = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AllowedMethods != nil, n, "AllowedMethod")
	d.Require(v.AllowedOrigins != nil, n, "AllowedOrigin")
}

// DecodeQuery implements query.Decodable.
func (v *CreateBucketConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "LocationConstraint":
			v.LocationConstraint = d.Text(k)
		case "Location":
			d.Refuse(k, "false", "0")
		case "Bucket":
			d.Refuse(k, "false", "0")
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "Tag") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *CreateBucketRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "x-amz-acl":
			v.ACL = d.Text(k)
		case "Bucket":
			v.Bucket = d.Text(k)
		case "CreateBucketConfiguration":
			if e := new(CreateBucketConfiguration); d.Given(e, k) {
				v.CreateBucketConfiguration = e
			}
		case "x-amz-grant-full-control":
			v.GrantFullControl = d.Text(k)
		case "x-amz-grant-read":
			d.Refuse(k)
		case "x-amz-grant-read-acp":
			d.Refuse(k)
		case "x-amz-grant-write":
			d.Refuse(k)
		case "x-amz-grant-write-acp":
			d.Refuse(k)
		case "x-amz-bucket-object-lock-enabled":
			v.ObjectLockEnabledForBucket = d.Bool(k)
		case "x-amz-object-ownership":
			v.ObjectOwnership = d.Enum(k, valuesObjectOwnership)
		case "x-amz-bucket-namespace":
			d.Default(k, "global")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *DefaultRetention) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Mode":
			v.Mode = d.Enum(k, valuesObjectLockRetentionMode)
		case "Days":
			v.Days = d.Int(k, 32)
		case "Years":
			v.Years = d.Int(k, 32)
		case "DefaultEventHold":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBucketCorsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBucketEncryptionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBucketLifecycleRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBucketOwnershipControlsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBucketPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBucketReplicationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBucketRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteBucketTaggingRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteMarkerReplication) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Status":
			v.Status = d.Enum(k, valuesDeleteMarkerReplicationStatus)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DeletePublicAccessBlockRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *Destination) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "Account":
			d.Refuse(k)
		case "StorageClass":
			v.StorageClass = d.Enum(k, valuesStorageClass)
		case "AccessControlTranslation":
			d.Refuse(k, "false", "0")
		case "EncryptionConfiguration":
			if e := new(EncryptionConfiguration); d.Given(e, k) {
				v.EncryptionConfiguration = e
			}
		case "ReplicationTime":
			d.Refuse(k, "false", "0")
		case "Metrics":
			d.Refuse(k, "false", "0")
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *EncryptionConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ReplicaKmsKeyID":
			v.ReplicaKmsKeyID = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *EventBridgeConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *FilterRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Name":
			v.Name = d.Text(k)
		case "Value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketAccelerateConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		case "x-amz-request-payer":
			v.RequestPayer = d.Enum(k, valuesRequestPayer)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketAclRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketCorsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketEncryptionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketLifecycleConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketLocationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketLoggingRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketNotificationConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketOwnershipControlsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketPolicyStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketReplicationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketRequestPaymentRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketTaggingRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketVersioningRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetBucketWebsiteRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetObjectLockConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *GetPublicAccessBlockRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *Grant) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Grantee":
			if e := new(Grantee); d.Given(e, k) {
				v.Grantee = e
			}
		case "Permission":
			v.Permission = d.Enum(k, valuesPermission)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Grantee) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DisplayName":
			v.DisplayName = d.Text(k)
		case "EmailAddress":
			v.EmailAddress = d.Text(k)
		case "ID":
			v.ID = d.Text(k)
		case "xsi:type":
			v.Type = d.Enum(k, valuesType)
		case "URI":
			v.URI = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Type != nil, n, "xsi:type")
}

// DecodeQuery implements query.Decodable.
func (v *HeadBucketRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *LifecycleExpiration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Date":
			v.Date = d.Time(k)
		case "Days":
			v.Days = d.Int(k, 32)
		case "ExpiredObjectDeleteMarker":
			v.ExpiredObjectDeleteMarker = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LifecycleRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Expiration":
			if e := new(LifecycleExpiration); d.Given(e, k) {
				v.Expiration = e
			}
		case "ID":
			v.ID = d.Text(k)
		case "Prefix":
			v.Prefix = d.Text(k)
		case "Filter":
			if e := new(LifecycleRuleFilter); d.Given(e, k) {
				v.Filter = e
			}
		case "Status":
			v.Status = d.Enum(k, valuesExpirationStatus)
		case "Transition":
			d.Refuse(k, "false", "0")
		case "NoncurrentVersionTransition":
			d.Refuse(k, "false", "0")
		case "NoncurrentVersionExpiration":
			if e := new(NoncurrentVersionExpiration); d.Given(e, k) {
				v.NoncurrentVersionExpiration = e
			}
		case "AbortIncompleteMultipartUpload":
			if e := new(AbortIncompleteMultipartUpload); d.Given(e, k) {
				v.AbortIncompleteMultipartUpload = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Status != nil, n, "Status")
}

// DecodeQuery implements query.Decodable.
func (v *LifecycleRuleAndOperator) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Prefix":
			v.Prefix = d.Text(k)
		case "Tag":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		case "ObjectSizeGreaterThan":
			v.ObjectSizeGreaterThan = d.Int(k, 64)
		case "ObjectSizeLessThan":
			v.ObjectSizeLessThan = d.Int(k, 64)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LifecycleRuleFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Prefix":
			v.Prefix = d.Text(k)
		case "Tag":
			if e := new(Tag); d.Given(e, k) {
				v.Tag = e
			}
		case "ObjectSizeGreaterThan":
			v.ObjectSizeGreaterThan = d.Int(k, 64)
		case "ObjectSizeLessThan":
			v.ObjectSizeLessThan = d.Int(k, 64)
		case "And":
			if e := new(LifecycleRuleAndOperator); d.Given(e, k) {
				v.And = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListBucketsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "max-buckets":
			v.MaxBuckets = d.Int(k, 32)
			d.InRange(k, v.MaxBuckets, 1, 10000)
		case "continuation-token":
			v.ContinuationToken = d.Text(k)
		case "prefix":
			v.Prefix = d.Text(k)
		case "bucket-region":
			v.BucketRegion = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *LoggingEnabled) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TargetBucket":
			v.TargetBucket = d.Text(k)
		case "TargetGrants":
			d.Refuse(k, "false", "0")
		case "TargetPrefix":
			v.TargetPrefix = d.Text(k)
		case "TargetObjectKeyFormat":
			if e := new(TargetObjectKeyFormat); d.Given(e, k) {
				v.TargetObjectKeyFormat = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TargetBucket != nil, n, "TargetBucket")
	d.Require(v.TargetPrefix != nil, n, "TargetPrefix")
}

// DecodeQuery implements query.Decodable.
func (v *NoncurrentVersionExpiration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NoncurrentDays":
			v.NoncurrentDays = d.Int(k, 32)
		case "NewerNoncurrentVersions":
			v.NewerNoncurrentVersions = d.Int(k, 32)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *NotificationConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TopicConfiguration":
			v.TopicConfigurations = []*TopicConfiguration{}
			for k := range d.Items(k, "") {
				e := new(TopicConfiguration)
				e.DecodeQuery(d, k)
				v.TopicConfigurations = append(v.TopicConfigurations, e)
			}
		case "QueueConfiguration":
			v.QueueConfigurations = []*QueueConfiguration{}
			for k := range d.Items(k, "") {
				e := new(QueueConfiguration)
				e.DecodeQuery(d, k)
				v.QueueConfigurations = append(v.QueueConfigurations, e)
			}
		case "CloudFunctionConfiguration":
			d.Refuse(k, "false", "0")
		case "EventBridgeConfiguration":
			if e := new(EventBridgeConfiguration); d.Given(e, k) {
				v.EventBridgeConfiguration = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *NotificationConfigurationFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "S3Key":
			if e := new(S3KeyFilter); d.Given(e, k) {
				v.Key = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ObjectLockConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ObjectLockEnabled":
			v.ObjectLockEnabled = d.Enum(k, valuesObjectLockEnabled)
		case "Rule":
			if e := new(ObjectLockRule); d.Given(e, k) {
				v.Rule = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ObjectLockRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DefaultRetention":
			if e := new(DefaultRetention); d.Given(e, k) {
				v.DefaultRetention = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *Owner) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "DisplayName":
			v.DisplayName = d.Text(k)
		case "ID":
			v.ID = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *OwnershipControls) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Rule":
			v.Rules = []*OwnershipControlsRule{}
			for k := range d.Items(k, "") {
				e := new(OwnershipControlsRule)
				e.DecodeQuery(d, k)
				v.Rules = append(v.Rules, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Rules != nil, n, "Rule")
}

// DecodeQuery implements query.Decodable.
func (v *OwnershipControlsRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ObjectOwnership":
			v.ObjectOwnership = d.Enum(k, valuesObjectOwnership)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.ObjectOwnership != nil, n, "ObjectOwnership")
}

// DecodeQuery implements query.Decodable.
func (v *PartitionedPrefix) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "PartitionDateSource":
			v.PartitionDateSource = d.Enum(k, valuesPartitionDateSource)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PublicAccessBlockConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "BlockPublicAcls":
			v.BlockPublicAcls = d.Bool(k)
		case "IgnorePublicAcls":
			v.IgnorePublicAcls = d.Bool(k)
		case "BlockPublicPolicy":
			v.BlockPublicPolicy = d.Bool(k)
		case "RestrictPublicBuckets":
			v.RestrictPublicBuckets = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *PutBucketAclRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "x-amz-acl":
			v.ACL = d.Text(k)
		case "AccessControlPolicy":
			if e := new(AccessControlPolicy); d.Given(e, k) {
				v.AccessControlPolicy = e
			}
		case "Bucket":
			v.Bucket = d.Text(k)
		case "Content-MD5":
			v.ContentMD5 = d.Text(k)
		case "x-amz-sdk-checksum-algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
		case "x-amz-grant-full-control":
			v.GrantFullControl = d.Text(k)
		case "x-amz-grant-read":
			d.Refuse(k)
		case "x-amz-grant-read-acp":
			d.Refuse(k)
		case "x-amz-grant-write":
			d.Refuse(k)
		case "x-amz-grant-write-acp":
			d.Refuse(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
}

// DecodeQuery implements query.Decodable.
func (v *PutBucketCorsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "CORSConfiguration":
			if e := new(CORSConfiguration); d.Given(e, k) {
				v.CORSConfiguration = e
			}
		case "Content-MD5":
			v.ContentMD5 = d.Text(k)
		case "x-amz-sdk-checksum-algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
	d.Require(v.CORSConfiguration != nil, n, "CORSConfiguration")
}

// DecodeQuery implements query.Decodable.
func (v *PutBucketEncryptionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "Content-MD5":
			v.ContentMD5 = d.Text(k)
		case "x-amz-sdk-checksum-algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
		case "ServerSideEncryptionConfiguration":
			if e := new(ServerSideEncryptionConfiguration); d.Given(e, k) {
				v.ServerSideEncryptionConfiguration = e
			}
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
	d.Require(v.ServerSideEncryptionConfiguration != nil, n, "ServerSideEncryptionConfiguration")
}

// DecodeQuery implements query.Decodable.
func (v *PutBucketLifecycleConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "x-amz-sdk-checksum-algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
		case "LifecycleConfiguration":
			if e := new(BucketLifecycleConfiguration); d.Given(e, k) {
				v.LifecycleConfiguration = e
			}
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		case "x-amz-transition-default-minimum-object-size":
			v.TransitionDefaultMinimumObjectSize = d.Enum(k, valuesTransitionDefaultMinimumObjectSize)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
	d.Require(v.LifecycleConfiguration != nil, n, "LifecycleConfiguration")
}

// DecodeQuery implements query.Decodable.
func (v *PutBucketLoggingRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "BucketLoggingStatus":
			if e := new(BucketLoggingStatus); d.Given(e, k) {
				v.BucketLoggingStatus = e
			}
		case "Content-MD5":
			v.ContentMD5 = d.Text(k)
		case "x-amz-sdk-checksum-algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
	d.Require(v.BucketLoggingStatus != nil, n, "BucketLoggingStatus")
}

// DecodeQuery implements query.Decodable.
func (v *PutBucketNotificationConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "NotificationConfiguration":
			if e := new(NotificationConfiguration); d.Given(e, k) {
				v.NotificationConfiguration = e
			}
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		case "x-amz-skip-destination-validation":
			v.SkipDestinationValidation = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
	d.Require(v.NotificationConfiguration != nil, n, "NotificationConfiguration")
}

// DecodeQuery implements query.Decodable.
func (v *PutBucketOwnershipControlsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "Content-MD5":
			v.ContentMD5 = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		case "OwnershipControls":
			if e := new(OwnershipControls); d.Given(e, k) {
				v.OwnershipControls = e
			}
		case "x-amz-sdk-checksum-algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
	d.Require(v.OwnershipControls != nil, n, "OwnershipControls")
}

// DecodeQuery implements query.Decodable.
func (v *PutBucketPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "Content-MD5":
			v.ContentMD5 = d.Text(k)
		case "x-amz-sdk-checksum-algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
		case "x-amz-confirm-remove-self-bucket-access":
			v.ConfirmRemoveSelfBucketAccess = d.Bool(k)
		case "Policy":
			v.Policy = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
	d.Require(v.Policy != nil, n, "Policy")
}

// DecodeQuery implements query.Decodable.
func (v *PutBucketReplicationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "Content-MD5":
			v.ContentMD5 = d.Text(k)
		case "x-amz-sdk-checksum-algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
		case "ReplicationConfiguration":
			if e := new(ReplicationConfiguration); d.Given(e, k) {
				v.ReplicationConfiguration = e
			}
		case "x-amz-bucket-object-lock-token":
			v.Token = d.Text(k)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
	d.Require(v.ReplicationConfiguration != nil, n, "ReplicationConfiguration")
}

// DecodeQuery implements query.Decodable.
func (v *PutBucketTaggingRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "Content-MD5":
			v.ContentMD5 = d.Text(k)
		case "x-amz-sdk-checksum-algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
		case "Tagging":
			if e := new(Tagging); d.Given(e, k) {
				v.Tagging = e
			}
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
	d.Require(v.Tagging != nil, n, "Tagging")
}

// DecodeQuery implements query.Decodable.
func (v *PutBucketVersioningRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "Content-MD5":
			v.ContentMD5 = d.Text(k)
		case "x-amz-sdk-checksum-algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
		case "x-amz-mfa":
			d.Refuse(k)
		case "VersioningConfiguration":
			if e := new(VersioningConfiguration); d.Given(e, k) {
				v.VersioningConfiguration = e
			}
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
	d.Require(v.VersioningConfiguration != nil, n, "VersioningConfiguration")
}

// DecodeQuery implements query.Decodable.
func (v *PutObjectLockConfigurationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "ObjectLockConfiguration":
			if e := new(ObjectLockConfiguration); d.Given(e, k) {
				v.ObjectLockConfiguration = e
			}
		case "x-amz-request-payer":
			v.RequestPayer = d.Enum(k, valuesRequestPayer)
		case "x-amz-bucket-object-lock-token":
			v.Token = d.Text(k)
		case "Content-MD5":
			v.ContentMD5 = d.Text(k)
		case "x-amz-sdk-checksum-algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
	d.Require(v.ObjectLockConfiguration != nil, n, "ObjectLockConfiguration")
}

// DecodeQuery implements query.Decodable.
func (v *PutPublicAccessBlockRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Bucket":
			v.Bucket = d.Text(k)
		case "Content-MD5":
			v.ContentMD5 = d.Text(k)
		case "x-amz-sdk-checksum-algorithm":
			v.ChecksumAlgorithm = d.Enum(k, valuesChecksumAlgorithm)
		case "PublicAccessBlockConfiguration":
			if e := new(PublicAccessBlockConfiguration); d.Given(e, k) {
				v.PublicAccessBlockConfiguration = e
			}
		case "x-amz-expected-bucket-owner":
			v.ExpectedBucketOwner = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Bucket != nil, n, "Bucket")
	d.Require(v.PublicAccessBlockConfiguration != nil, n, "PublicAccessBlockConfiguration")
}

// DecodeQuery implements query.Decodable.
func (v *QueueConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
		case "Queue":
			v.QueueArn = d.Text(k)
		case "Event":
			v.Events = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesEvent, "s3:ObjectAcl:Put", "s3:ObjectRetention:Put", "s3:Replication:*", "s3:Replication:OperationFailedReplication", "s3:Replication:OperationNotTracked", "s3:Replication:OperationMissedThreshold", "s3:Replication:OperationReplicatedAfterThreshold"); e != nil {
					v.Events = append(v.Events, *e)
				}
			}
		case "Filter":
			if e := new(NotificationConfigurationFilter); d.Given(e, k) {
				v.Filter = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.QueueArn != nil, n, "Queue")
	d.Require(v.Events != nil, n, "Event")
}

// DecodeQuery implements query.Decodable.
func (v *ReplicationConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Role":
			v.Role = d.Text(k)
		case "Rule":
			v.Rules = []*ReplicationRule{}
			for k := range d.Items(k, "") {
				e := new(ReplicationRule)
				e.DecodeQuery(d, k)
				v.Rules = append(v.Rules, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Role != nil, n, "Role")
	d.Require(v.Rules != nil, n, "Rule")
}

// DecodeQuery implements query.Decodable.
func (v *ReplicationRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ID":
			v.ID = d.Text(k)
		case "Priority":
			v.Priority = d.Int(k, 32)
		case "Prefix":
			v.Prefix = d.Text(k)
		case "Filter":
			if e := new(ReplicationRuleFilter); d.Given(e, k) {
				v.Filter = e
			}
		case "Status":
			v.Status = d.Enum(k, valuesReplicationRuleStatus)
		case "SourceSelectionCriteria":
			if e := new(SourceSelectionCriteria); d.Given(e, k) {
				v.SourceSelectionCriteria = e
			}
		case "ExistingObjectReplication":
			d.Default(k, "Disabled")
		case "Destination":
			if e := new(Destination); d.Given(e, k) {
				v.Destination = e
			}
		case "DeleteMarkerReplication":
			if e := new(DeleteMarkerReplication); d.Given(e, k) {
				v.DeleteMarkerReplication = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Status != nil, n, "Status")
	d.Require(v.Destination != nil, n, "Destination")
}

// DecodeQuery implements query.Decodable.
func (v *ReplicationRuleAndOperator) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Prefix":
			v.Prefix = d.Text(k)
		case "Tag":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ReplicationRuleFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Prefix":
			v.Prefix = d.Text(k)
		case "Tag":
			if e := new(Tag); d.Given(e, k) {
				v.Tag = e
			}
		case "And":
			if e := new(ReplicationRuleAndOperator); d.Given(e, k) {
				v.And = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *S3KeyFilter) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "FilterRule":
			v.FilterRules = []*FilterRule{}
			for k := range d.Items(k, "") {
				e := new(FilterRule)
				e.DecodeQuery(d, k)
				v.FilterRules = append(v.FilterRules, e)
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ServerSideEncryptionByDefault) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SSEAlgorithm":
			v.SSEAlgorithm = d.Enum(k, valuesServerSideEncryption, "aws:fsx", "aws:backup", "aws:kms:dsse")
		case "KMSMasterKeyID":
			v.KMSMasterKeyID = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.SSEAlgorithm != nil, n, "SSEAlgorithm")
}

// DecodeQuery implements query.Decodable.
func (v *ServerSideEncryptionConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Rule":
			v.Rules = []*ServerSideEncryptionRule{}
			for k := range d.Items(k, "") {
				e := new(ServerSideEncryptionRule)
				e.DecodeQuery(d, k)
				v.Rules = append(v.Rules, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Rules != nil, n, "Rule")
}

// DecodeQuery implements query.Decodable.
func (v *ServerSideEncryptionRule) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "ApplyServerSideEncryptionByDefault":
			if e := new(ServerSideEncryptionByDefault); d.Given(e, k) {
				v.ApplyServerSideEncryptionByDefault = e
			}
		case "BucketKeyEnabled":
			v.BucketKeyEnabled = d.Bool(k)
		case "BlockedEncryptionTypes":
			if e := new(BlockedEncryptionTypes); d.Given(e, k) {
				v.BlockedEncryptionTypes = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SimplePrefix) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SourceSelectionCriteria) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SseKmsEncryptedObjects":
			if e := new(SseKmsEncryptedObjects); d.Given(e, k) {
				v.SseKmsEncryptedObjects = e
			}
		case "ReplicaModifications":
			d.Default(k, "Disabled")
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *SseKmsEncryptedObjects) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Status":
			v.Status = d.Enum(k, valuesSseKmsEncryptedObjectsStatus)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Status != nil, n, "Status")
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Key":
			v.Key = d.Text(k)
		case "Value":
			v.Value = d.Text(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.Key != nil, n, "Key")
	d.Require(v.Value != nil, n, "Value")
}

// DecodeQuery implements query.Decodable.
func (v *Tagging) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TagSet":
			v.TagSet = []*Tag{}
			for k := range d.Items(k, "Tag") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.TagSet = append(v.TagSet, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TagSet != nil, n, "TagSet")
}

// DecodeQuery implements query.Decodable.
func (v *TargetObjectKeyFormat) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "SimplePrefix":
			if e := new(SimplePrefix); d.Given(e, k) {
				v.SimplePrefix = e
			}
		case "PartitionedPrefix":
			if e := new(PartitionedPrefix); d.Given(e, k) {
				v.PartitionedPrefix = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *TopicConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Id":
			v.Id = d.Text(k)
		case "Topic":
			v.TopicArn = d.Text(k)
		case "Event":
			v.Events = []string{}
			for k := range d.Items(k, "") {
				if e := d.Enum(k, valuesEvent, "s3:ObjectAcl:Put", "s3:ObjectRetention:Put", "s3:Replication:*", "s3:Replication:OperationFailedReplication", "s3:Replication:OperationNotTracked", "s3:Replication:OperationMissedThreshold", "s3:Replication:OperationReplicatedAfterThreshold"); e != nil {
					v.Events = append(v.Events, *e)
				}
			}
		case "Filter":
			if e := new(NotificationConfigurationFilter); d.Given(e, k) {
				v.Filter = e
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TopicArn != nil, n, "Topic")
	d.Require(v.Events != nil, n, "Event")
}

// DecodeQuery implements query.Decodable.
func (v *VersioningConfiguration) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "MfaDelete":
			d.Default(k, "Disabled")
		case "Status":
			v.Status = d.Enum(k, valuesBucketVersioningStatus)
		default:
			d.Unknown(k)
		}
	}
}

var valuesBucketVersioningStatus = []string{"Enabled", "Suspended"}

var valuesChecksumAlgorithm = []string{"CRC32", "CRC32C", "SHA1", "SHA256", "CRC64NVME", "SHA512", "MD5", "XXHASH64", "XXHASH3", "XXHASH128"}

var valuesDeleteMarkerReplicationStatus = []string{"Enabled", "Disabled"}

var valuesEncryptionType = []string{"NONE", "SSE-C"}

var valuesEvent = []string{"s3:ReducedRedundancyLostObject", "s3:ObjectCreated:*", "s3:ObjectCreated:Put", "s3:ObjectCreated:Post", "s3:ObjectCreated:Copy", "s3:ObjectCreated:CompleteMultipartUpload", "s3:ObjectRemoved:*", "s3:ObjectRemoved:Delete", "s3:ObjectRemoved:DeleteMarkerCreated", "s3:ObjectRestore:*", "s3:ObjectRestore:Post", "s3:ObjectRestore:Completed", "s3:ObjectRestore:Delete", "s3:LifecycleTransition", "s3:IntelligentTiering", "s3:LifecycleExpiration:*", "s3:LifecycleExpiration:Delete", "s3:LifecycleExpiration:DeleteMarkerCreated", "s3:ObjectTagging:*", "s3:ObjectTagging:Put", "s3:ObjectTagging:Delete", "s3:ObjectAnnotation:*", "s3:ObjectAnnotation:Put", "s3:ObjectAnnotation:Delete"}

var valuesExpirationStatus = []string{"Enabled", "Disabled"}

var valuesObjectLockEnabled = []string{"Enabled"}

var valuesObjectLockRetentionMode = []string{"GOVERNANCE", "COMPLIANCE"}

var valuesObjectOwnership = []string{"BucketOwnerPreferred", "ObjectWriter", "BucketOwnerEnforced"}

var valuesPartitionDateSource = []string{"EventTime", "DeliveryTime"}

var valuesPermission = []string{"FULL_CONTROL", "WRITE", "WRITE_ACP", "READ", "READ_ACP"}

var valuesReplicationRuleStatus = []string{"Enabled", "Disabled"}

var valuesRequestPayer = []string{"requester"}

var valuesServerSideEncryption = []string{"AES256", "aws:kms"}

var valuesSseKmsEncryptedObjectsStatus = []string{"Enabled", "Disabled"}

var valuesStorageClass = []string{"STANDARD", "REDUCED_REDUNDANCY", "STANDARD_IA", "ONEZONE_IA", "INTELLIGENT_TIERING", "GLACIER", "DEEP_ARCHIVE", "OUTPOSTS", "GLACIER_IR", "SNOW", "EXPRESS_ONEZONE", "FSX_OPENZFS", "FSX_ONTAP", "AWS_BACKUP_WARM", "AWS_BACKUP_LOW_COST_WARM"}

var valuesTransitionDefaultMinimumObjectSize = []string{"varies_by_storage_class", "all_storage_classes_128K"}

var valuesType = []string{"CanonicalUser", "AmazonCustomerByEmail", "Group"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateBucketRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateBucketRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBucketCorsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBucketCorsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBucketEncryptionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBucketEncryptionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBucketLifecycleRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBucketLifecycleRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBucketOwnershipControlsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBucketOwnershipControlsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBucketPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBucketPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBucketReplicationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBucketReplicationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBucketRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBucketRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteBucketTaggingRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteBucketTaggingRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeletePublicAccessBlockRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeletePublicAccessBlockRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketAccelerateConfigurationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketAccelerateConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketAclRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketAclRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketCorsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketCorsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketEncryptionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketEncryptionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketLifecycleConfigurationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketLifecycleConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketLocationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketLocationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketLoggingRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketLoggingRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketNotificationConfigurationRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketNotificationConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketOwnershipControlsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketOwnershipControlsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketPolicyStatusRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketPolicyStatusRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketReplicationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketReplicationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketRequestPaymentRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketRequestPaymentRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketTaggingRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketTaggingRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketVersioningRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketVersioningRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetBucketWebsiteRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetBucketWebsiteRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetObjectLockConfigurationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetObjectLockConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetPublicAccessBlockRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetPublicAccessBlockRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *HeadBucketRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *HeadBucketRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListBucketsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListBucketsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBucketAclRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBucketAclRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBucketCorsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBucketCorsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBucketEncryptionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBucketEncryptionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBucketLifecycleConfigurationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBucketLifecycleConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBucketLoggingRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBucketLoggingRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBucketNotificationConfigurationRequest) AsksDryRun() (asked, has bool) {
	return false, false
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBucketNotificationConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBucketOwnershipControlsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBucketOwnershipControlsRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBucketPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBucketPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBucketReplicationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBucketReplicationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBucketTaggingRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBucketTaggingRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutBucketVersioningRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutBucketVersioningRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutObjectLockConfigurationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutObjectLockConfigurationRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutPublicAccessBlockRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutPublicAccessBlockRequest) Idempotency() (token *string, has bool) { return nil, false }
