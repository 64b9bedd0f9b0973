import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Date;
import java.util.Locale;
import java.util.TimeZone;
import java.util.regex.Pattern;

/** Answers lines of the form OPERATION PATTERN TEXT with what Java's classes return. All texts are URL-encoded. */
public class ApplyPatterns {
    public static void main(String[] args) {
        Locale.setDefault(Locale.US);
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        new BufferedReader(new InputStreamReader(System.in)).lines().forEach(line -> {
            String[] parts = line.split(" ", -1);
            String result;
            try {
                result = apply(parts[0], decode(parts[1]), decode(parts[2]));
            } catch (Exception error) {
                result = "refused";
            }
            System.out.println(URLEncoder.encode(result, StandardCharsets.UTF_8).replace("+", "%20"));
        });
    }

    static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    static String apply(String operation, String pattern, String text) throws Exception {
        return switch (operation) {
            case "matches" -> String.valueOf(Pattern.matches(pattern, text));
            case "find" -> text.replaceAll(pattern, "<$0>");
            case "group" -> text.replaceAll(pattern, "<$1>");
            case "simpleFormat" -> new SimpleDateFormat(pattern).format(new Date(Long.parseLong(text)));
            case "simpleParse" -> String.valueOf(new SimpleDateFormat(pattern).parse(text).getTime());
            default -> DateTimeFormatter.ofPattern(pattern)
                .format(Instant.ofEpochMilli(Long.parseLong(text)).atZone(ZoneId.of("America/New_York")));
        };
    }
}
