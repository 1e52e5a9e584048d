package auth

import (
	"context"
	"crypto/hmac"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The fields that each version of a form's signature requires.
var (
	formFieldsV4 = []string{"x-amz-algorithm", "x-amz-credential", "x-amz-date", "x-amz-signature"}
	formFieldsV2 = []string{"awsaccesskeyid", "signature"}
)

// IsSignatureField reports whether a field of an HTML form belongs to its signature. Names are in lower case.
func IsSignatureField(name string) bool {
	return name == "policy" || name == "x-amz-security-token" || slices.Contains(formFieldsV4, name) || slices.Contains(formFieldsV2, name)
}

// IsAnonymousForm reports whether a form has no part of a signature.
func IsAnonymousForm(fields map[string]string) bool {
	for name := range fields {
		if IsSignatureField(name) {
			return false
		}
	}
	return true
}

// VerifyForm returns who signed the policy of an HTML form. The caller must check the policy's expiration and conditions.
func (v *Verifier) VerifyForm(ctx context.Context, fields map[string]string) (*Identity, *S3Signature, error) {
	required, isV2 := formFieldsV4, fields["awsaccesskeyid"] != "" || fields["signature"] != ""
	if isV2 {
		required = formFieldsV2
	}
	for _, name := range slices.Concat(required, []string{"policy"}) {
		if fields[name] == "" {
			return nil, nil, apierr.New("InvalidArgument", "A signed form must have the field %s before its file.", name)
		}
	}

	if !isV2 {
		return v.verifyFormV4(ctx, fields)
	}
	id, err := v.signerV2(ctx, fields["awsaccesskeyid"], fields["x-amz-security-token"], fields["signature"], fields["policy"])
	return id, &S3Signature{Signature: action.Signature{Algorithm: algorithmV2, Form: true, Payload: unsignedPayload}}, err
}

func (v *Verifier) verifyFormV4(ctx context.Context, fields map[string]string) (*Identity, *S3Signature, error) {
	if fields["x-amz-algorithm"] != algorithm {
		return nil, nil, apierr.New("InvalidArgument", "The field x-amz-algorithm must be %s.", algorithm)
	}
	at, err := time.Parse(timeFormat, fields["x-amz-date"])
	if err != nil {
		return nil, nil, apierr.New("InvalidArgument", "The field x-amz-date must have the form YYYYMMDDTHHMMSSZ.")
	}
	parts := strings.Split(fields["x-amz-credential"], "/")
	if len(parts) != 5 || parts[1] != at.Format(dateFormat) || parts[3] != s3Service || parts[4] != terminator {
		return nil, nil, apierr.New("InvalidArgument",
			"The field x-amz-credential must have the form ACCESS-KEY/DATE/REGION/s3/%s, with the date of x-amz-date.", terminator)
	}

	c := &claim{accessKey: parts[0], token: fields["x-amz-security-token"], scope: scope{parts[1], parts[2], parts[3]}}
	key, err := v.find(ctx, c)
	if err != nil {
		return nil, nil, err
	}
	want := hex.EncodeToString(mac(v.keys.get(secretOf(key), c.scope), fields["policy"]))
	if !hmac.Equal([]byte(want), []byte(fields["x-amz-signature"])) || key == nil {
		return nil, nil, c.unknown()
	}
	return c.identity(key), &S3Signature{Signature: action.Signature{Algorithm: algorithm, Form: true, Time: at, Payload: unsignedPayload}}, nil
}
