package stackinfo

import "testing"

func TestAStageKeepsTheWordsThatTheOtherStagesShare(t *testing.T) {
	for _, c := range []struct {
		name, former string
		others       []string
		isStage      bool
	}{
		{"ana-Shop", "prod-Shop", []string{"dev-Shop"}, true},
		{"pr-12-Shop", "prod-Shop", []string{"dev-Api", "dev-Shop"}, true},
		{"ShopAna", "ShopProd", []string{"ShopDev"}, true},
		{"shopana", "shopprod", []string{"shopdev"}, true},
		{"prod-Store", "prod-Shop", []string{"dev-Api", "dev-Shop"}, false},
		{"dev-Store", "dev-Shop", []string{"prod-Shop", "prod-Store"}, false},
		{"shop-web-prod", "shop-api-prod", []string{"shop-api-dev", "shop-data-dev"}, false},
		{"ana-Shop", "prod-Shop", nil, false},
	} {
		if got := keepsFixedWords(c.name, c.former, c.others); got != c.isStage {
			t.Errorf("%s after %s and %v: got %t", c.name, c.former, c.others, got)
		}
	}
}
