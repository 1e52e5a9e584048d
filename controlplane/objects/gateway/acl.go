package gateway

import (
	"encoding/xml"

	gen "github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
)

// maxACLElements has room for S3's 100 grants.
const maxACLElements = 1000

// checkACL accepts a PutObjectAcl request that leaves the object private. takeHeaders has checked the headers' values.
func (x *exchange) checkACL() error {
	h := x.Request.Header
	if err := s3.CheckOneACL(h.Get("X-Amz-Acl") != "", h.Get("X-Amz-Grant-Full-Control") != "", len(x.document) > 0); err != nil || len(x.document) == 0 {
		return err
	}

	var doc struct {
		XMLName xml.Name `xml:"AccessControlPolicy"`
		Owner   struct{ ID *string }
		Grants  []struct {
			Grantee    struct{ ID, URI, EmailAddress *string }
			Permission *string
		} `xml:"AccessControlList>Grant"`
	}
	if bounded.UnmarshalXML(x.document, maxACLElements, &doc) != nil {
		return apierr.New("MalformedACLError", "The body must be an AccessControlPolicy in XML.")
	}
	acl := &gen.AccessControlPolicy{Owner: &gen.Owner{ID: doc.Owner.ID}}
	for _, g := range doc.Grants {
		to := &gen.Grantee{ID: g.Grantee.ID, URI: g.Grantee.URI, EmailAddress: g.Grantee.EmailAddress}
		acl.Grants = append(acl.Grants, &gen.Grant{Grantee: to, Permission: g.Permission})
	}
	if !s3.SameACL(acl, s3.OwnerACL(x.bucket.Bucket)) {
		return s3.ErrACL
	}
	return nil
}
