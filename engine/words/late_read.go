package words

var PlanAwaitsRead = define("echo.plan-awaits-read",
	"%1: AWS shows the value of %2 from before the last deploy. Either the read is outdated, or someone has "+
		"reverted the change. Reclaim keeps checking until %3 at the latest.")
