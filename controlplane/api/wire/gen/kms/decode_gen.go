// Code generated from gen/models and gen/members/kms.txt; DO NOT EDIT.

package kms

import "github.com/micacloud/mica/controlplane/api/wire/query"

// DecodeQuery implements query.Decodable.
func (v *CancelKeyDeletionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateAliasRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AliasName":
			v.AliasName = d.Text(k)
			d.Length(k, v.AliasName, 1, 256)
		case "TargetKeyId":
			v.TargetKeyId = d.Text(k)
			d.Length(k, v.TargetKeyId, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AliasName != nil, n, "AliasName")
	d.Require(v.TargetKeyId != nil, n, "TargetKeyId")
}

// DecodeQuery implements query.Decodable.
func (v *CreateGrantRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "GranteePrincipal":
			v.GranteePrincipal = d.Text(k)
			d.Length(k, v.GranteePrincipal, 1, 256)
		case "RetiringPrincipal":
			v.RetiringPrincipal = d.Text(k)
			d.Length(k, v.RetiringPrincipal, 1, 256)
		case "Operations":
			v.Operations = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Enum(k, valuesGrantOperation); e != nil {
					v.Operations = append(v.Operations, *e)
				}
			}
		case "Constraints":
			if e := new(GrantConstraints); d.Given(e, k) {
				v.Constraints = e
			}
		case "GrantTokens":
			v.GrantTokens = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.GrantTokens = append(v.GrantTokens, *e)
				}
			}
			d.Count(k, len(v.GrantTokens), 0, 10)
		case "Name":
			v.Name = d.Text(k)
			d.Length(k, v.Name, 1, 256)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "GranteeServicePrincipal":
			d.Refuse(k)
		case "RetiringServicePrincipal":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
	d.Require(v.GranteePrincipal != nil, n, "GranteePrincipal")
	d.Require(v.Operations != nil, n, "Operations")
}

// DecodeQuery implements query.Decodable.
func (v *CreateKeyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Policy":
			v.Policy = d.Text(k)
			d.Length(k, v.Policy, 1, 131072)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 8192)
		case "KeyUsage":
			v.KeyUsage = d.Enum(k, valuesKeyUsageType)
		case "CustomerMasterKeySpec":
			v.CustomerMasterKeySpec = d.Enum(k, valuesCustomerMasterKeySpec)
		case "KeySpec":
			v.KeySpec = d.Enum(k, valuesKeySpec)
		case "Origin":
			v.Origin = d.Enum(k, valuesOriginType)
		case "CustomKeyStoreId":
			v.CustomKeyStoreId = d.Text(k)
			d.Length(k, v.CustomKeyStoreId, 1, 64)
		case "BypassPolicyLockoutSafetyCheck":
			v.BypassPolicyLockoutSafetyCheck = d.Bool(k)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		case "MultiRegion":
			v.MultiRegion = d.Bool(k)
		case "XksKeyId":
			v.XksKeyId = d.Text(k)
			d.Length(k, v.XksKeyId, 1, 128)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *DecryptRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CiphertextBlob":
			v.CiphertextBlob = d.Bytes(k)
		case "EncryptionContext":
			v.EncryptionContext = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.EncryptionContext[name] = *e
				}
			}
		case "GrantTokens":
			v.GrantTokens = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.GrantTokens = append(v.GrantTokens, *e)
				}
			}
			d.Count(k, len(v.GrantTokens), 0, 10)
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "EncryptionAlgorithm":
			v.EncryptionAlgorithm = d.Enum(k, valuesEncryptionAlgorithmSpec)
		case "Recipient":
			if e := new(RecipientInfo); d.Given(e, k) {
				v.Recipient = e
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "DryRunModifiers":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CiphertextBlob != nil, n, "CiphertextBlob")
}

// DecodeQuery implements query.Decodable.
func (v *DeleteAliasRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AliasName":
			v.AliasName = d.Text(k)
			d.Length(k, v.AliasName, 1, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AliasName != nil, n, "AliasName")
}

// DecodeQuery implements query.Decodable.
func (v *DescribeKeyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "GrantTokens":
			v.GrantTokens = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.GrantTokens = append(v.GrantTokens, *e)
				}
			}
			d.Count(k, len(v.GrantTokens), 0, 10)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *DisableKeyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *DisableKeyRotationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *EnableKeyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *EnableKeyRotationRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "RotationPeriodInDays":
			v.RotationPeriodInDays = d.Int(k, 32)
			d.InRange(k, v.RotationPeriodInDays, 90, 2560)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *EncryptRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "Plaintext":
			v.Plaintext = d.Bytes(k)
		case "EncryptionContext":
			v.EncryptionContext = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.EncryptionContext[name] = *e
				}
			}
		case "GrantTokens":
			v.GrantTokens = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.GrantTokens = append(v.GrantTokens, *e)
				}
			}
			d.Count(k, len(v.GrantTokens), 0, 10)
		case "EncryptionAlgorithm":
			v.EncryptionAlgorithm = d.Enum(k, valuesEncryptionAlgorithmSpec)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
	d.Require(v.Plaintext != nil, n, "Plaintext")
}

// DecodeQuery implements query.Decodable.
func (v *GenerateDataKeyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "EncryptionContext":
			v.EncryptionContext = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.EncryptionContext[name] = *e
				}
			}
		case "NumberOfBytes":
			v.NumberOfBytes = d.Int(k, 32)
			d.InRange(k, v.NumberOfBytes, 1, 1024)
		case "KeySpec":
			v.KeySpec = d.Enum(k, valuesDataKeySpec)
		case "GrantTokens":
			v.GrantTokens = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.GrantTokens = append(v.GrantTokens, *e)
				}
			}
			d.Count(k, len(v.GrantTokens), 0, 10)
		case "Recipient":
			if e := new(RecipientInfo); d.Given(e, k) {
				v.Recipient = e
			}
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *GenerateDataKeyWithoutPlaintextRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "EncryptionContext":
			v.EncryptionContext = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.EncryptionContext[name] = *e
				}
			}
		case "KeySpec":
			v.KeySpec = d.Enum(k, valuesDataKeySpec)
		case "NumberOfBytes":
			v.NumberOfBytes = d.Int(k, 32)
			d.InRange(k, v.NumberOfBytes, 1, 1024)
		case "GrantTokens":
			v.GrantTokens = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.GrantTokens = append(v.GrantTokens, *e)
				}
			}
			d.Count(k, len(v.GrantTokens), 0, 10)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *GenerateRandomRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "NumberOfBytes":
			v.NumberOfBytes = d.Int(k, 32)
			d.InRange(k, v.NumberOfBytes, 1, 1024)
		case "CustomKeyStoreId":
			v.CustomKeyStoreId = d.Text(k)
			d.Length(k, v.CustomKeyStoreId, 1, 64)
		case "Recipient":
			if e := new(RecipientInfo); d.Given(e, k) {
				v.Recipient = e
			}
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *GetKeyPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 128)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *GetKeyRotationStatusRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *GrantConstraints) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "EncryptionContextSubset":
			v.EncryptionContextSubset = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.EncryptionContextSubset[name] = *e
				}
			}
		case "EncryptionContextEquals":
			v.EncryptionContextEquals = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.EncryptionContextEquals[name] = *e
				}
			}
		case "SourceArn":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListAliasesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 1000)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListGrantsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 1000)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 1024)
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "GrantId":
			v.GrantId = d.Text(k)
			d.Length(k, v.GrantId, 1, 128)
		case "GranteePrincipal":
			v.GranteePrincipal = d.Text(k)
			d.Length(k, v.GranteePrincipal, 1, 256)
		case "GranteeServicePrincipal":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *ListKeyPoliciesRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 1000)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *ListKeyRotationsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "IncludeKeyMaterial":
			d.Default(k, "ROTATIONS_ONLY")
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 1000)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *ListKeysRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 1000)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *ListResourceTagsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 1000)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 1024)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *ListRetirableGrantsRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "Limit":
			v.Limit = d.Int(k, 32)
			d.InRange(k, v.Limit, 1, 1000)
		case "Marker":
			v.Marker = d.Text(k)
			d.Length(k, v.Marker, 1, 1024)
		case "RetiringPrincipal":
			v.RetiringPrincipal = d.Text(k)
			d.Length(k, v.RetiringPrincipal, 1, 256)
		case "RetiringServicePrincipal":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.RetiringPrincipal != nil, n, "RetiringPrincipal")
}

// DecodeQuery implements query.Decodable.
func (v *PutKeyPolicyRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "PolicyName":
			v.PolicyName = d.Text(k)
			d.Length(k, v.PolicyName, 1, 128)
		case "Policy":
			v.Policy = d.Text(k)
			d.Length(k, v.Policy, 1, 131072)
		case "BypassPolicyLockoutSafetyCheck":
			v.BypassPolicyLockoutSafetyCheck = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
	d.Require(v.Policy != nil, n, "Policy")
}

// DecodeQuery implements query.Decodable.
func (v *ReEncryptRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "CiphertextBlob":
			v.CiphertextBlob = d.Bytes(k)
		case "SourceEncryptionContext":
			v.SourceEncryptionContext = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.SourceEncryptionContext[name] = *e
				}
			}
		case "SourceKeyId":
			v.SourceKeyId = d.Text(k)
			d.Length(k, v.SourceKeyId, 1, 2048)
		case "DestinationKeyId":
			v.DestinationKeyId = d.Text(k)
			d.Length(k, v.DestinationKeyId, 1, 2048)
		case "DestinationEncryptionContext":
			v.DestinationEncryptionContext = map[string]string{}
			for name, k := range d.Entries(k, "entry", "key", "value") {
				if e := d.Text(k); e != nil {
					v.DestinationEncryptionContext[name] = *e
				}
			}
		case "SourceEncryptionAlgorithm":
			v.SourceEncryptionAlgorithm = d.Enum(k, valuesEncryptionAlgorithmSpec)
		case "DestinationEncryptionAlgorithm":
			v.DestinationEncryptionAlgorithm = d.Enum(k, valuesEncryptionAlgorithmSpec)
		case "GrantTokens":
			v.GrantTokens = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.GrantTokens = append(v.GrantTokens, *e)
				}
			}
			d.Count(k, len(v.GrantTokens), 0, 10)
		case "DryRun":
			v.DryRun = d.Bool(k)
		case "DryRunModifiers":
			d.Refuse(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.CiphertextBlob != nil, n, "CiphertextBlob")
	d.Require(v.DestinationKeyId != nil, n, "DestinationKeyId")
}

// DecodeQuery implements query.Decodable.
func (v *RecipientInfo) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyEncryptionAlgorithm":
			v.KeyEncryptionAlgorithm = d.Enum(k, valuesKeyEncryptionMechanism)
		case "AttestationDocument":
			v.AttestationDocument = d.Bytes(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RetireGrantRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "GrantToken":
			v.GrantToken = d.Text(k)
			d.Length(k, v.GrantToken, 1, 8192)
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "GrantId":
			v.GrantId = d.Text(k)
			d.Length(k, v.GrantId, 1, 128)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
}

// DecodeQuery implements query.Decodable.
func (v *RevokeGrantRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "GrantId":
			v.GrantId = d.Text(k)
			d.Length(k, v.GrantId, 1, 128)
		case "DryRun":
			v.DryRun = d.Bool(k)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
	d.Require(v.GrantId != nil, n, "GrantId")
}

// DecodeQuery implements query.Decodable.
func (v *RotateKeyOnDemandRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *ScheduleKeyDeletionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "PendingWindowInDays":
			v.PendingWindowInDays = d.Int(k, 32)
			d.InRange(k, v.PendingWindowInDays, 1, 365)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
}

// DecodeQuery implements query.Decodable.
func (v *Tag) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "TagKey":
			v.TagKey = d.Text(k)
			d.Length(k, v.TagKey, 1, 128)
		case "TagValue":
			v.TagValue = d.Text(k)
			d.Length(k, v.TagValue, 0, 256)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.TagKey != nil, n, "TagKey")
	d.Require(v.TagValue != nil, n, "TagValue")
}

// DecodeQuery implements query.Decodable.
func (v *TagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "Tags":
			v.Tags = []*Tag{}
			for k := range d.Items(k, "member") {
				e := new(Tag)
				e.DecodeQuery(d, k)
				v.Tags = append(v.Tags, e)
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
	d.Require(v.Tags != nil, n, "Tags")
}

// DecodeQuery implements query.Decodable.
func (v *UntagResourceRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "TagKeys":
			v.TagKeys = []string{}
			for k := range d.Items(k, "member") {
				if e := d.Text(k); e != nil {
					v.TagKeys = append(v.TagKeys, *e)
				}
			}
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
	d.Require(v.TagKeys != nil, n, "TagKeys")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateAliasRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "AliasName":
			v.AliasName = d.Text(k)
			d.Length(k, v.AliasName, 1, 256)
		case "TargetKeyId":
			v.TargetKeyId = d.Text(k)
			d.Length(k, v.TargetKeyId, 1, 2048)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.AliasName != nil, n, "AliasName")
	d.Require(v.TargetKeyId != nil, n, "TargetKeyId")
}

// DecodeQuery implements query.Decodable.
func (v *UpdateKeyDescriptionRequest) DecodeQuery(d *query.Decoder, n *query.Node) {
	d.Struct(n)
	for _, k := range n.Kids() {
		switch k.Name {
		case "KeyId":
			v.KeyId = d.Text(k)
			d.Length(k, v.KeyId, 1, 2048)
		case "Description":
			v.Description = d.Text(k)
			d.Length(k, v.Description, 0, 8192)
		default:
			d.Unknown(k)
		}
	}
	d.Require(v.KeyId != nil, n, "KeyId")
	d.Require(v.Description != nil, n, "Description")
}

var valuesCustomerMasterKeySpec = []string{"RSA_2048", "RSA_3072", "RSA_4096", "ECC_NIST_P256", "ECC_NIST_P384", "ECC_NIST_P521", "ECC_SECG_P256K1", "SYMMETRIC_DEFAULT", "HMAC_224", "HMAC_256", "HMAC_384", "HMAC_512", "SM2"}

var valuesDataKeySpec = []string{"AES_256", "AES_128"}

var valuesEncryptionAlgorithmSpec = []string{"SYMMETRIC_DEFAULT", "RSAES_OAEP_SHA_1", "RSAES_OAEP_SHA_256", "SM2PKE"}

var valuesGrantOperation = []string{"Decrypt", "Encrypt", "GenerateDataKey", "GenerateDataKeyWithoutPlaintext", "ReEncryptFrom", "ReEncryptTo", "Sign", "Verify", "GetPublicKey", "CreateGrant", "RetireGrant", "DescribeKey", "GenerateDataKeyPair", "GenerateDataKeyPairWithoutPlaintext", "GenerateMac", "VerifyMac", "DeriveSharedSecret"}

var valuesKeyEncryptionMechanism = []string{"RSAES_OAEP_SHA_256"}

var valuesKeySpec = []string{"RSA_2048", "RSA_3072", "RSA_4096", "ECC_NIST_P256", "ECC_NIST_P384", "ECC_NIST_P521", "ECC_SECG_P256K1", "SYMMETRIC_DEFAULT", "HMAC_224", "HMAC_256", "HMAC_384", "HMAC_512", "SM2", "ML_DSA_44", "ML_DSA_65", "ML_DSA_87", "ECC_NIST_EDWARDS25519"}

var valuesKeyUsageType = []string{"SIGN_VERIFY", "ENCRYPT_DECRYPT", "GENERATE_VERIFY_MAC", "KEY_AGREEMENT"}

var valuesOriginType = []string{"AWS_KMS", "EXTERNAL", "AWS_CLOUDHSM", "EXTERNAL_KEY_STORE"}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CancelKeyDeletionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CancelKeyDeletionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateAliasRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateAliasRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateGrantRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateGrantRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *CreateKeyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *CreateKeyRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *CreateKeyRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.TagKey, Value: t.TagValue})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DecryptRequest) AsksDryRun() (asked, has bool) { return v.DryRun != nil && *v.DryRun, true }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DecryptRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DeleteAliasRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DeleteAliasRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DescribeKeyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DescribeKeyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableKeyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableKeyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *DisableKeyRotationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *DisableKeyRotationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableKeyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableKeyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EnableKeyRotationRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EnableKeyRotationRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *EncryptRequest) AsksDryRun() (asked, has bool) { return v.DryRun != nil && *v.DryRun, true }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *EncryptRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GenerateDataKeyRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GenerateDataKeyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GenerateDataKeyWithoutPlaintextRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GenerateDataKeyWithoutPlaintextRequest) Idempotency() (token *string, has bool) {
	return nil, false
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GenerateRandomRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GenerateRandomRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetKeyPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetKeyPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *GetKeyRotationStatusRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *GetKeyRotationStatusRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListAliasesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListAliasesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListGrantsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListGrantsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListKeyPoliciesRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListKeyPoliciesRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListKeyRotationsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListKeyRotationsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListKeysRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListKeysRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListResourceTagsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListResourceTagsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ListRetirableGrantsRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ListRetirableGrantsRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *PutKeyPolicyRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *PutKeyPolicyRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ReEncryptRequest) AsksDryRun() (asked, has bool) { return v.DryRun != nil && *v.DryRun, true }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ReEncryptRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RetireGrantRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RetireGrantRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RevokeGrantRequest) AsksDryRun() (asked, has bool) {
	return v.DryRun != nil && *v.DryRun, true
}

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RevokeGrantRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *RotateKeyOnDemandRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *RotateKeyOnDemandRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *ScheduleKeyDeletionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *ScheduleKeyDeletionRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *TagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *TagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RequestTags implements wire.Tagging.
func (v *TagResourceRequest) RequestTags() (out []query.Tag) {
	for _, t := range v.Tags {
		out = append(out, query.Tag{Key: t.TagKey, Value: t.TagValue})
	}
	return out
}

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UntagResourceRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UntagResourceRequest) Idempotency() (token *string, has bool) { return nil, false }

// RemovedTagKeys implements wire.Untagging.
func (v *UntagResourceRequest) RemovedTagKeys() []string { return v.TagKeys }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateAliasRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateAliasRequest) Idempotency() (token *string, has bool) { return nil, false }

// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.
func (v *UpdateKeyDescriptionRequest) AsksDryRun() (asked, has bool) { return false, false }

// Idempotency returns the client token, and whether the action has such a parameter.
func (v *UpdateKeyDescriptionRequest) Idempotency() (token *string, has bool) { return nil, false }
