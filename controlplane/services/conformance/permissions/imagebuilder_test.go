package permissions

import (
	"errors"
	"path"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func init() {
	fixtures["imagebuilder"] = func(w *world) {
		owner, values := model.Owned{Account: account, Region: region}, map[string]string{}
		for member, resource := range map[string]string{
			"ComponentBuildVersionArn": "component/base/1.0.0/1", "ImageRecipeArn": "image-recipe/base/1.0.0", "ImageBuildVersionArn": "image/base/1.0.0/1",
			"InfrastructureConfigurationArn": "infrastructure-configuration/base", "DistributionConfigurationArn": "distribution-configuration/base",
			"ImagePipelineArn": "image-pipeline/base", "ResourceArn": "image-pipeline/base",
		} {
			values[member] = owner.ARNOf("imagebuilder", resource)
		}

		// One text has the required members of all kinds.
		spec := kit.Alike[value.Map](values).With(value.Map{"Name": "base", "Version": "1.0.0", "ParentImage": "ami-1", "InstanceProfileName": "base"})
		w.update(func(tx *store.Tx) (err error) {
			for _, id := range values {
				err = errors.Join(err, store.BuilderResources.Put(tx, &model.BuilderResource{ID: id, Owned: owner, Spec: kit.Pack(spec), Tags: model.Tags{"team": "a"}}))
			}
			return errors.Join(err, store.ImageBuilds.Put(tx, &model.ImageBuild{ID: values["ImageBuildVersionArn"], Owned: owner, Status: "AVAILABLE", Ended: tx.Now()}))
		})
		values["ComponentVersionArn"], values["ImageVersionArn"] = path.Dir(values["ComponentBuildVersionArn"]), path.Dir(values["ImageBuildVersionArn"])
		values["Name"], values["SemanticVersion"] = "base", "1.0.0"
		w.set(values)
	}
}
