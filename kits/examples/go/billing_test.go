package billing

import (
	"encoding/json"
	"net/http"
	"os"
	"strings"
	"testing"
)

type reply struct {
	Error   string
	Records []struct{ Value string }
	Faults  []struct{ HitCount int }
}

// loupe calls the control port of the cluster that `loupe run` has started.
func loupe(t *testing.T, method, path, body string) (result reply) {
	t.Helper()
	request, _ := http.NewRequest(method, os.Getenv("LOUPE_CONTROL_URL")+path, strings.NewReader(body))
	request.Header.Set("Authorization", "Bearer "+os.Getenv("LOUPE_CONTROL_TOKEN"))
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if err := json.NewDecoder(response.Body).Decode(&result); err != nil || result.Error != "" {
		t.Fatal(result.Error, err)
	}
	return result
}

func TestBillsOnceAfterARefusedWrite(t *testing.T) {
	loupe(t, "POST", "/reset", "")
	ended := make(chan error)
	go func() { ended <- Run(t.Context(), strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")) }()
	t.Cleanup(func() {
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})

	loupe(t, "POST", "/faults", `{"match": {"api": "Produce", "topic": "invoices"}, "trigger": {"times": 1}, "effect": {"error": "INVALID_RECORD"}}`)
	loupe(t, "POST", "/topics/orders/records", `{"records": [{"value": "lamp"}]}`)
	loupe(t, "POST", "/wait/caught-up", `{"group": "billing"}`)

	if got := loupe(t, "GET", "/topics/invoices/records", "").Records; len(got) != 1 || got[0].Value != "invoice for lamp" {
		t.Errorf("invoices: %v", got)
	}
	if loupe(t, "GET", "/faults", "").Faults[0].HitCount != 1 {
		t.Error("no write was refused")
	}
}
