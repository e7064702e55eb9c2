package words

// SecondOne warns of creates whose objects may exist already.
var SecondOne = define("plan.second-one", "%1 may exist already, and this plan creates a second one. To avoid that, use the --adopt shown with the resource")
