//! Tests codecs, headers, nulls, offsets and admin calls (rskafka has no groups). Usage: `rskafka-client BOOTSTRAP`

use std::collections::BTreeMap;
use std::error::Error;

use chrono::{SubsecRound, Utc};
use rskafka::client::ClientBuilder;
use rskafka::client::partition::{Compression, OffsetAt, UnknownTopicHandling};
use rskafka::record::Record;

const TOPIC: &str = "rskafka";
const TIMEOUT_MS: i32 = 10_000;
const CODECS: [Compression; 5] = [
    Compression::NoCompression,
    Compression::Gzip,
    Compression::Snappy,
    Compression::Lz4,
    Compression::Zstd,
];

#[tokio::main]
async fn main() {
    let bootstrap = std::env::args().nth(1).unwrap_or_default();
    if let Err(error) = run(&bootstrap).await {
        println!("FAILED: {error}");
        std::process::exit(1);
    }
}

async fn run(bootstrap: &str) -> Result<(), Box<dyn Error>> {
    let brokers = bootstrap.split(',').map(str::to_owned).collect();
    let client = ClientBuilder::new(brokers).build().await?;
    let controller = client.controller_client()?;
    controller.create_topic(TOPIC, 1, 1, TIMEOUT_MS).await?;
    let partition = client.partition_client(TOPIC, 0, UnknownTopicHandling::Retry).await?;
    let mut expected = Vec::new();
    for codec in CODECS {
        partition.produce(records(), codec).await?;
        expected.extend(records().into_iter().map(content));
    }
    let mut read = Vec::new();
    while read.len() < expected.len() {
        let (records, _) = partition.fetch_records(read.len() as i64, 1..1_000_000, 1_000).await?;
        read.extend(records.into_iter().map(|each| content(each.record)));
    }
    same("records", &read, &expected)?;
    same("latest offset", &partition.get_offset(OffsetAt::Latest).await?, &(expected.len() as i64))?;
    partition.delete_records(3, TIMEOUT_MS).await?;
    same("earliest offset", &partition.get_offset(OffsetAt::Earliest).await?, &3)?;
    controller.delete_topic(TOPIC, TIMEOUT_MS).await?;
    Ok(())
}

/// Returns a record with a long value, a record with headers, a record without a key, and a tombstone.
fn records() -> Vec<Record> {
    let record = |key: Option<&str>, value: Option<Vec<u8>>, headers: BTreeMap<String, Vec<u8>>| Record {
        key: key.map(|text| text.as_bytes().to_vec()),
        value,
        headers,
        timestamp: Utc::now().trunc_subsecs(3),
    };
    vec![
        record(Some("long"), Some(vec![b'v'; 20_000]), BTreeMap::new()),
        record(Some("headers"), Some(b"x".to_vec()), BTreeMap::from([("a".to_owned(), b"1".to_vec())])),
        record(None, Some(b"no key".to_vec()), BTreeMap::new()),
        record(Some("tombstone"), None, BTreeMap::new()),
    ]
}

type Content = (Option<Vec<u8>>, Option<Vec<u8>>, BTreeMap<String, Vec<u8>>);

fn content(record: Record) -> Content {
    (record.key, record.value, record.headers)
}

fn same<T: PartialEq + std::fmt::Debug>(what: &str, actual: &T, expected: &T) -> Result<(), String> {
    if actual == expected {
        return Ok(());
    }
    let text = format!("{what}: expected {expected:?}, got {actual:?}");
    Err(text.chars().take(500).collect())
}
