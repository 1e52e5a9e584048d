package s3

import (
	"slices"
	"strings"

	"golang.org/x/net/http/httpguts"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// These are S3's limits.
const (
	maxCORSRules = 100
	maxCORSSize  = 64 << 10
	maxCORSID    = 255
)

var corsMethods = []string{"GET", "PUT", "POST", "DELETE", "HEAD"}

// registerCORS adds the actions for a bucket's CORS rules. Package server applies the rules.
func registerCORS(r *kit.Registry) {
	wire.Handle(r, reads("GetBucketCors"), getCORS)
	wire.Handle(r, writes("PutBucketCors"), putCORS)
	wire.Handle(r, writes("DeleteBucketCors"), deleteCORS)
}

func getCORS(c *action.Call, in *s3.GetBucketCorsRequest) (*s3.GetBucketCorsOutput, error) {
	b, err := Find(c, in.Bucket, in.ExpectedBucketOwner)
	if err != nil {
		return nil, err
	}
	if len(b.CORS) == 0 {
		return nil, lacks("NoSuchCORSConfiguration", "CORS")
	}

	out := &s3.GetBucketCorsOutput{}
	for _, r := range b.CORS {
		rule := &s3.CORSRule{ID: ptr.NonZero(r.ID), AllowedOrigins: r.Origins, AllowedMethods: r.Methods, AllowedHeaders: r.Headers, ExposeHeaders: r.Expose}
		if r.HasMaxAge {
			rule.MaxAgeSeconds = &r.MaxAge
		}
		out.CORSRules = append(out.CORSRules, rule)
	}
	return out, nil
}

func putCORS(c *action.Call, in *s3.PutBucketCorsRequest) (*s3.PutBucketCorsResult, error) {
	return change[s3.PutBucketCorsResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		cfg := in.CORSConfiguration
		if len(cfg.CORSRules) == 0 || len(cfg.CORSRules) > maxCORSRules {
			return malformed("A CORS configuration must have 1 to %d rules.", maxCORSRules)
		}

		b.CORS = nil
		size := 0
		for _, r := range cfg.CORSRules {
			rule := model.CORSRule{
				ID: ptr.Val(r.ID), Origins: r.AllowedOrigins, Methods: r.AllowedMethods, Headers: r.AllowedHeaders, Expose: r.ExposeHeaders,
				MaxAge: ptr.Val(r.MaxAgeSeconds), HasMaxAge: r.MaxAgeSeconds != nil,
			}
			for _, value := range slices.Concat(rule.Origins, rule.Methods, rule.Headers, rule.Expose) {
				size += len("<ExposeHeader></ExposeHeader>") + len(value)
			}
			if size > maxCORSSize {
				return apierr.New("MaxMessageLengthExceeded", "The CORS configuration is larger than 64 KiB.")
			}
			if err := checkCORSRule(rule); err != nil {
				return err
			}
			b.CORS = append(b.CORS, rule)
		}
		return nil
	})
}

func checkCORSRule(r model.CORSRule) error {
	switch {
	case len(r.Origins) == 0 || len(r.Methods) == 0:
		return malformed("A CORS rule must have an AllowedOrigin and an AllowedMethod.")
	case len(r.ID) > maxCORSID:
		return invalid("The ID of a CORS rule is longer than %d characters.", maxCORSID)
	case r.MaxAge < 0:
		return invalid("MaxAgeSeconds must not be negative.")
	}

	for _, method := range r.Methods {
		if !slices.Contains(corsMethods, method) {
			return apierr.New("InvalidRequest", "A CORS rule cannot allow the method %q. Use %s.", apierr.Clip(method), strings.Join(corsMethods, ", "))
		}
	}
	for _, pattern := range slices.Concat(r.Origins, r.Headers) {
		if strings.Count(pattern, "*") > 1 {
			return apierr.New("InvalidRequest", "The origin or header %q has more than one wildcard.", apierr.Clip(pattern))
		}
	}
	for _, name := range r.Expose {
		if strings.Contains(name, "*") || !httpguts.ValidHeaderFieldName(name) {
			return apierr.New("InvalidRequest", "ExposeHeader %q must be the name of one header, without a wildcard.", apierr.Clip(name))
		}
	}
	return nil
}

func deleteCORS(c *action.Call, in *s3.DeleteBucketCorsRequest) (*s3.DeleteBucketCorsResult, error) {
	return change[s3.DeleteBucketCorsResult](c, in.Bucket, in.ExpectedBucketOwner, func(b *model.Bucket) error {
		b.CORS = nil
		return nil
	})
}
