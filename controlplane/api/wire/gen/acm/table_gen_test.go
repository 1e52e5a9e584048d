// Code generated from gen/models and gen/members/acm.txt; DO NOT EDIT.

package acm_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/acm"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

func TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, acm.Service, table) }

func TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, acm.Service, table) }

var table = wiretest.Table{
	"ImportCertificate": func() (query.Decodable, protocol.Output) {
		return new(acm.ImportCertificateRequest), new(acm.ImportCertificateResponse)
	},
	"RequestCertificate": func() (query.Decodable, protocol.Output) {
		return new(acm.RequestCertificateRequest), new(acm.RequestCertificateResponse)
	},
	"RenewCertificate": func() (query.Decodable, protocol.Output) {
		return new(acm.RenewCertificateRequest), new(acm.RenewCertificateResult)
	},
	"UpdateCertificateOptions": func() (query.Decodable, protocol.Output) {
		return new(acm.UpdateCertificateOptionsRequest), new(acm.UpdateCertificateOptionsResult)
	},
	"DescribeCertificate": func() (query.Decodable, protocol.Output) {
		return new(acm.DescribeCertificateRequest), new(acm.DescribeCertificateResponse)
	},
	"GetCertificate": func() (query.Decodable, protocol.Output) {
		return new(acm.GetCertificateRequest), new(acm.GetCertificateResponse)
	},
	"ListCertificates": func() (query.Decodable, protocol.Output) {
		return new(acm.ListCertificatesRequest), new(acm.ListCertificatesResponse)
	},
	"DeleteCertificate": func() (query.Decodable, protocol.Output) {
		return new(acm.DeleteCertificateRequest), new(acm.DeleteCertificateResult)
	},
	"AddTagsToCertificate": func() (query.Decodable, protocol.Output) {
		return new(acm.AddTagsToCertificateRequest), new(acm.AddTagsToCertificateResult)
	},
	"RemoveTagsFromCertificate": func() (query.Decodable, protocol.Output) {
		return new(acm.RemoveTagsFromCertificateRequest), new(acm.RemoveTagsFromCertificateResult)
	},
	"ListTagsForCertificate": func() (query.Decodable, protocol.Output) {
		return new(acm.ListTagsForCertificateRequest), new(acm.ListTagsForCertificateResponse)
	},
}
