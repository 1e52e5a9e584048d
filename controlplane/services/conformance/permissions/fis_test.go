package permissions

import "github.com/micacloud/mica/controlplane/api/wire/gen/fis"

func init() {
	fixtures["fis"] = func(w *world) {
		const wait = "aws:fis:wait"
		tags := map[string]string{"team": "a"}
		template := do[fis.CreateExperimentTemplateResponse](w, "fis:CreateExperimentTemplate", &fis.CreateExperimentTemplateRequest{
			RoleArn: &w.role, Tags: tags, StopConditions: []*fis.CreateExperimentTemplateStopConditionInput{{Source: new("none")}},
			Actions: map[string]*fis.CreateExperimentTemplateActionInput{
				"wait": {ActionId: new(wait), Parameters: map[string]string{"duration": "PT1M"}},
			},
		}).ExperimentTemplate
		id := *do[fis.StartExperimentResponse](w, "fis:StartExperiment",
			&fis.StartExperimentRequest{ExperimentTemplateId: template.Id, Tags: tags}).Experiment.Id
		w.set(map[string]string{
			"Id": *template.Id, "ExperimentTemplateId": *template.Id, "ResourceArn": *template.Arn, "ActionId": wait, "GetAction.Id": wait,
			"ExperimentId": id, "GetExperiment.Id": id, "StopExperiment.Id": id,
		})
	}
}
