package query_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzJSONAndCBOR(f *testing.F) {
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		for _, parse := range []func([]byte) (*query.Node, error){query.ParseJSON, query.ParseCBOR} {
			if tree, err := parse([]byte(text)); err == nil {
				_ = query.Decode(tree, new(ssm.PutParameterRequest))
			}
		}
	}, `{"Name":"n\u00e4","Overwrite":true,"Tags":[{"Key":"k","Value":null}],"a":-1.5e3}`,
		"\xa2\x64Name\x61n\x64Tags\x9f\xbf\x63Key\x7f\x61k\xff\xff\xff", "\xa3\x61a\xc1\xfb\x41\xd0\x00\x00\x00\x00\x00\x00\x61b\x41x\x61c\x38\x10")
}
